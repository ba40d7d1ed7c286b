//! Reads a number as people type it: in students' answers, in a teacher's fields, and in the cells of her tables.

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
#[must_use]
pub fn number_in(text: &str, unit: &str) -> Option<f64> {
    let text = ascii_text(text);
    let text = text.trim();
    let text = text.strip_suffix(ascii_text(unit).trim()).unwrap_or(text).trim_end();

    let separators = [',', ' ', '\''];
    let whole_part = text.trim_start_matches(['-', '+']).split('.').next()?;
    let mut groups = whole_part.split(separators);
    let first = groups.next()?;
    let is_grouped = is_first_group(first)
        && whole_part.chars().all(|letter| letter.is_ascii_digit() || separators.contains(&letter))
        && groups.all(|group| group.len() == 3);

    let plain = if is_grouped {
        text.replacen(whole_part, &whole_part.replace(separators, ""), 1)
    } else {
        text.replace(',', ".")
    };
    plain.parse().ok().filter(|number: &f64| number.is_finite())
}

/// Countries disagree about "1.165" and "1,165". Says how [`number_in`] reads such a number, or `None` for any other.
#[must_use]
pub fn reading_of(text: &str) -> Option<String> {
    let text = ascii_text(text);
    let number = text.trim().trim_end_matches(|letter: char| !letter.is_ascii_digit());
    let (before, after) = number.split_once(['.', ','])?;

    let whole_part = before.strip_prefix(['-', '+']).unwrap_or(before);
    let has_only_digits = whole_part.chars().chain(after.chars()).all(|letter| letter.is_ascii_digit());
    if !has_only_digits || !is_first_group(whole_part) || after.len() != 3 {
        return None;
    }

    Some(if number.contains(',') {
        format!("This counts as {before}{after}. For decimals, use a point.")
    } else {
        format!("The point starts the decimals. If you mean {before}{after}, leave it out.")
    })
}

/// Whether these digits can stand before the first thousands separator.
fn is_first_group(digits: &str) -> bool {
    (1..=3).contains(&digits.len()) && !digits.starts_with('0')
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
