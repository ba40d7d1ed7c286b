//! Reads a number as people type it, for a teacher's questions and for predictions.
//!
//! The page's fields need an answer at once, so `web/src/share/typed-number.ts` reads numbers too.
//! `web/tests/unit/share/typed-number.test.ts` checks that both agree.

/// The zero of each script's digits: Arabic, Persian, N'Ko, the scripts of India and Sri Lanka, Thai, Lao, Tibetan,
/// Myanmar, Shan, Khmer and Mongolian. Unicode puts the other nine digits right after it.
const ZEROS: [u32; 20] = [
    0x660, 0x6f0, 0x7c0, 0x966, 0x9e6, 0xa66, 0xae6, 0xb66, 0xbe6, 0xc66, 0xce6, 0xd66, 0xde6, 0xe50, 0xed0,
    0xf20, 0x1040, 0x1090, 0x17e0, 0x1810,
];

/// Invisible marks that come with a number copied from right-to-left text.
const DIRECTION_MARKS: [char; 3] = ['\u{61c}', '\u{200e}', '\u{200f}'];

/// A comma groups thousands if it can, as on the page's clock: "1,165" is 1165, but "0,125" and "1,5" have a decimal
/// comma. The text may end in the unit.
pub(super) fn number_in(text: &str, unit: &str) -> Option<f64> {
    let text = ascii_text(text);
    let text = text.trim();
    let text = text.strip_suffix(ascii_text(unit).trim()).unwrap_or(text).trim_end();

    let separators = [',', ' ', '\''];
    let whole_part = text.trim_start_matches(['-', '+']).split('.').next()?;
    let mut groups = whole_part.split(separators);
    let first = groups.next()?;
    let is_grouped = (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && whole_part.chars().all(|letter| letter.is_ascii_digit() || separators.contains(&letter))
        && groups.all(|group| group.len() == 3);

    let plain = if is_grouped {
        text.replacen(whole_part, &whole_part.replace(separators, ""), 1)
    } else {
        text.replace(',', ".")
    };
    plain.parse().ok().filter(|number: &f64| number.is_finite())
}

fn ascii_text(text: &str) -> String {
    let visible = text.chars().filter(|letter| !DIRECTION_MARKS.contains(letter));
    visible.map(|letter| ascii_form(letter).to_ascii_lowercase()).collect()
}

fn ascii_form(letter: char) -> char {
    let code = u32::from(letter);
    if let Some(zero) = ZEROS.iter().find(|&&zero| (zero..zero + 10).contains(&code)) {
        return char::from(b'0' + (code - zero) as u8);
    }

    match letter {
        // Chinese and Japanese keyboards type full-width digits, and their own full stop.
        '！'..='～' => char::from((code - u32::from('！')) as u8 + b'!'),
        // Chinese keyboards type their full stop, and Arabic has its own decimal and thousands separators.
        '。' | '\u{66b}' => '.',
        '\u{66c}' | '’' => '\'',
        '−' => '-',
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}
