//! One student's results, and the CSV file of them all.

use crate::class::Student;
use crate::uploads::Owner;

pub const STEPS: usize = 7;

/// The later steps' columns come last, so that a teacher's formulas still find the others.
const FIRST_STEPS: usize = 6;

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
#[derive(Clone)]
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
    owner: Owner,
    source: String,
    pub steps: [StepResult; STEPS],
    pub problem: Option<Problem>,
    /// Whether the steps' results say what the code can do.
    pub is_graded: bool,
}

impl Row {
    pub fn not_graded(student: &Student) -> Self {
        Self {
            owner: student.owner.clone(),
            source: student.source.as_ref().map_or_default(|source| source.shown.clone()),
            steps: [StepResult::NotRun; STEPS],
            problem: Some(Problem::new("Not graded", "The command ended before this student's turn.")),
            is_graded: false,
        }
    }

    /// None for code that was not graded, which must not get a zero.
    fn passed(&self) -> Option<usize> {
        self.is_graded.then(|| self.steps.iter().filter(|&&result| result == StepResult::Passed).count())
    }

    /// One line for the terminal.
    pub fn summary(&self) -> String {
        // Code for six steps is not asked for the seventh.
        let is_for_first_steps =
            self.steps[FIRST_STEPS] == StepResult::NotRun && !self.steps.contains(&StepResult::TimedOut);
        let steps = if is_for_first_steps { FIRST_STEPS } else { STEPS };

        let outcome = match (self.passed(), &self.problem) {
            (Some(passed), None) => format!("{passed} of {steps} steps passed"),
            (Some(passed), Some(problem)) => format!("{passed} of {steps} steps passed ({})", problem.title),
            (None, Some(problem)) => format!("{}: {}", problem.title, problem.details),
            (None, None) => "Not graded".into(),
        };
        format!("{}: {outcome}", self.owner.name).replace(char::is_control, " ")
    }
}

fn header() -> String {
    let steps = String::from_iter((1..=FIRST_STEPS).map(|step| format!("step {step},")));
    format!("{BYTE_ORDER_MARK}student,{steps}first report,details,source,steps passed,platform id,step 7\r\n")
}

pub fn csv(rows: &[Row]) -> String {
    let mut text = header();

    for row in rows {
        let Row { owner, source, steps, problem, .. } = row;
        let (title, details) =
            problem.as_ref().map_or(("", ""), |problem| (&problem.title, &problem.details));
        let mut cells = vec![cell(&owner.name)];
        let (first_steps, later_steps) = steps.split_at(FIRST_STEPS);
        cells.extend(first_steps.iter().map(|result| result.text().into()));
        cells.extend([title, details, source].map(cell));
        cells.push(row.passed().map_or_default(|passed| passed.to_string()));
        cells.push(cell(&owner.platform_id));
        cells.extend(later_steps.iter().map(|result| result.text().into()));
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
    use super::{Owner, Row, STEPS, StepResult, cell, csv};

    #[test]
    fn step_7_is_the_last_column_and_no_failure_for_code_without_it() {
        let mut row = Row {
            owner: Owner { name: "Ann".into(), platform_id: "12".into() },
            source: "lib.rs".into(),
            steps: [StepResult::Passed; STEPS],
            problem: None,
            is_graded: true,
        };
        row.steps[6] = StepResult::NotRun;
        assert_eq!(row.summary(), "Ann: 6 of 6 steps passed");

        let table = csv(&[row]);
        assert!(table.contains("step 6,first report,details,source,steps passed,platform id,step 7\r\n"));
        assert!(table.ends_with("passed,\"\",\"\",\"lib.rs\",6,\"12\",not run\r\n"));
    }

    #[test]
    fn a_name_stays_text() {
        assert_eq!(cell("Lee, Ann-Marie \"Annie\""), r#""Lee, Ann-Marie ""Annie""""#);
        assert_eq!(cell("=1+1"), r#""'=1+1""#);
        assert_eq!(cell("\u{200b} @SUM(A1)"), "\"\u{200b} '@SUM(A1)\"");
        assert_eq!(cell("王;＝1"), r#""王;'＝1""#);
    }
}
