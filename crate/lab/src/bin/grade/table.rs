//! One student's results, and the CSV file of them all.

use crate::class::Student;

pub const STEPS: usize = 6;

/// Excel only reads a CSV file as UTF-8 if it begins with this.
const BYTE_ORDER_MARK: char = '\u{feff}';

/// Japanese spreadsheets also accept the full-width signs.
const STARTS_OF_FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

#[derive(Clone, Copy, PartialEq)]
pub enum StepResult {
    Passed,
    Failed,
    TimedOut,
    NotRun,
}

impl StepResult {
    fn text(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Failed => "failed",
            Self::TimedOut => "timed out",
            Self::NotRun => "not run",
        }
    }
}

/// The first thing that went wrong.
pub struct Problem {
    pub title: String,
    pub details: String,
}

impl Problem {
    pub fn new(title: &str, details: impl Into<String>) -> Self {
        Self { title: title.into(), details: details.into() }
    }
}

pub struct Row {
    name: String,
    source: String,
    pub steps: [StepResult; STEPS],
    pub problem: Option<Problem>,
}

impl Row {
    pub fn not_graded(student: &Student) -> Self {
        Self {
            name: student.name.clone(),
            source: student.source.as_ref().map(|source| source.shown.clone()).unwrap_or_default(),
            steps: [StepResult::NotRun; STEPS],
            problem: Some(Problem::new("Not graded", "The command ended before this student's turn.")),
        }
    }

    /// One line for the terminal.
    pub fn summary(&self) -> String {
        let passed = self.steps.iter().filter(|&&result| result == StepResult::Passed).count();
        let title = self.problem.as_ref().map(|problem| format!(" ({})", problem.title)).unwrap_or_default();
        format!("{}: {passed} of {STEPS} steps passed{title}", self.name).replace(char::is_control, " ")
    }
}

pub fn csv(rows: &[Row]) -> String {
    let steps = String::from_iter((1..=STEPS).map(|step| format!("step {step},")));
    let mut text = format!("{BYTE_ORDER_MARK}student,{steps}first report,details,source\r\n");

    for Row { name, source, steps, problem } in rows {
        let (title, details) =
            problem.as_ref().map_or(("", ""), |problem| (&problem.title, &problem.details));
        let mut cells = vec![cell(name)];
        cells.extend(steps.map(|result| result.text().into()));
        cells.extend([title, details, source].map(cell));
        text += &(cells.join(",") + "\r\n");
    }
    text
}

/// Puts an apostrophe before whatever a spreadsheet would take for a formula, as `web/src/grading/csv.ts` does. A
/// spreadsheet may split at any separator, whatever the quotes say, so a cell may also begin in the middle.
fn cell(text: &str) -> String {
    let mut safe = String::new();
    let mut may_begin_cell = true;

    for letter in text.chars() {
        if may_begin_cell && STARTS_OF_FORMULA.contains(&letter) {
            safe.push('\'');
        }
        safe.push(letter);

        // Blanks, quotes and invisible characters may come before a formula.
        if [',', ';', '\t', '\r', '\n'].contains(&letter) {
            may_begin_cell = true;
        } else if letter.is_alphanumeric() || (letter.is_ascii_punctuation() && letter != '"') {
            may_begin_cell = false;
        }
    }
    format!("\"{}\"", safe.replace('"', "\"\""))
}

#[cfg(test)]
mod tests {
    use super::cell;

    #[test]
    fn a_name_stays_text() {
        assert_eq!(cell("Lee, Ann-Marie \"Annie\""), r#""Lee, Ann-Marie ""Annie""""#);
        assert_eq!(cell("=1+1"), r#""'=1+1""#);
        assert_eq!(cell("\u{200b} @SUM(A1)"), "\"\u{200b} '@SUM(A1)\"");
        assert_eq!(cell("王;＝1"), r#""王;'＝1""#);
    }
}
