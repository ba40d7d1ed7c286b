//! Reading questions.

use super::Question;

fn refused(text: &str) -> String {
    let bad = Question::read(text, 3, 2).expect_err("it is refused");
    format!("{}: {}", bad.place, bad.message)
}

#[test]
fn a_question_must_name_its_subject() {
    assert_eq!(refused("{}"), "question: the key \"about\" is missing");
    assert_eq!(
        refused(r#"{ "about": "weather" }"#),
        r#"question.about: "weather" is not allowed: expected entry, vote, leader, outage, election, request, replica, message or event"#
    );
    assert_eq!(
        refused(r#"{ "about": "leader", "replica": "S1" }"#),
        r#"question: unknown key "replica"; valid keys: about"#
    );
}

#[test]
fn a_question_must_name_existing_replicas_and_clients() {
    assert_eq!(
        refused(r#"{ "about": "replica", "replica": "S4" }"#),
        r#"question.replica: "S4" is not a replica of this cluster: S1 to S3"#
    );
    assert_eq!(
        refused(r#"{ "about": "request", "client": "C3" }"#),
        r#"question.client: "C3" is not a client of this cluster: C1 to C2"#
    );
    assert_eq!(
        refused(r#"{ "about": "vote", "voter": "S1", "candidate": "C1" }"#),
        r#"question.candidate: "C1" is not a replica of this cluster: S1 to S3"#
    );
}

#[test]
fn an_entry_and_a_message_have_numbers() {
    assert_eq!(
        refused(r#"{ "about": "entry", "index": 0 }"#),
        "question.index: 0 is not allowed: expected a whole number from 1 to 9007199254740991"
    );
    assert_eq!(
        refused(r#"{ "about": "message", "message": "1" }"#),
        r#"question.message: "1" is not allowed: expected a whole number from 1 to 9007199254740991"#
    );
    assert_eq!(refused(r#"{ "about": "entry" }"#), "question: the key \"index\" is missing");
}
