//! A student's answers to the questions, as a submission stores them.

use std::collections::BTreeSet;

use crate::exercise::salt::version_of;
use crate::json::{BadInput, Json, JsonCursor, prose, to_json};

use super::{Questions, TeacherQuestion, TeacherQuestionKind};

/// In characters.
pub const LONGEST_WRITTEN: usize = 5_000;
const LONGEST_NUMBER: usize = 100;

/// One answer for each question, in the questions' order. It is empty if the student gave none. For a choice, it has
/// the ticked ids with spaces between them.
pub(in crate::exercise) fn read(
    questions: &Questions,
    root: JsonCursor<'_>,
) -> Result<Vec<String>, BadInput> {
    let mut answers = vec![String::new(); questions.list.len()];
    let Some(list) = root.object()?.get("answers") else { return Ok(answers) };

    for cursor in list.items()? {
        let mut object = cursor.object()?;
        let id = object.need("question")?.word();
        let Some(nth) = questions.list.iter().position(|question| Some(question.id.as_str()) == id) else {
            continue;
        };

        let longest = if questions.list[nth].kind == TeacherQuestionKind::Number {
            LONGEST_NUMBER
        } else {
            LONGEST_WRITTEN
        };
        answers[nth] = prose(object.need("answer")?, longest)?;
    }
    Ok(answers)
}

/// Leaves out ticks for options that no longer exist.
pub(in crate::exercise) fn write(questions: &Questions, answers: &[String]) -> Json {
    let entry = |(question, answer): (&TeacherQuestion, &String)| {
        let text = match question.kind {
            TeacherQuestionKind::Choice => {
                answer.split(' ').filter(|id| question.offers(id)).collect::<Vec<_>>().join(" ")
            }
            TeacherQuestionKind::Number | TeacherQuestionKind::Written => answer.clone(),
        };
        Json::Object(vec![
            ("question".into(), Json::Text(question.id.clone())),
            ("answer".into(), Json::Text(text)),
        ])
    };
    Json::List(questions.list.iter().zip(answers).map(entry).collect())
}

/// A submission's `asked`, which tells unanswered questions from those that were added later.
pub(in crate::exercise) fn asked(questions: &Questions) -> Json {
    Json::List(questions.list.iter().map(version).map(Json::Text).collect())
}

/// A submission's `versions`, by the question's id. `None` if no question has a version.
pub(in crate::exercise) fn versions(questions: &Questions) -> Option<Json> {
    let entry =
        |question: &TeacherQuestion| Some((question.id.clone(), Json::Text(question.version.clone()?)));
    let entries: Vec<_> = questions.list.iter().filter_map(entry).collect();
    (!entries.is_empty()).then_some(Json::Object(entries))
}

/// The version of a question that this submission answers.
pub(in crate::exercise) fn answered_version<'a>(id: &str, submission: &'a Json) -> Option<&'a str> {
    match submission.get("versions")?.get(id)? {
        Json::Text(version) => Some(version),
        _ => None,
    }
}

/// Whether this submission's student had the question, with the same kind, options, unit and version.
pub(in crate::exercise) fn was_asked(question: &TeacherQuestion, submission: &Json) -> bool {
    matches!(submission.get("asked"), Some(Json::List(seen)) if seen.contains(&Json::Text(version(question))))
}

/// A digest of what a student could answer. Wording, order and points may change without affecting it.
pub(super) fn version(question: &TeacherQuestion) -> String {
    let ids: BTreeSet<&str> = question.choices.iter().map(|choice| choice.id.as_str()).collect();
    let form = to_json(&(&question.id, question.kind, ids, question.several, &question.unit));
    version_of(&(form + question.version.as_deref().unwrap_or_default()))
}
