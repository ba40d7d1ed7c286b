//! Calls about expressions return what `web/src/engine/inquiries/finder.ts` expects.

use wasm_bindgen::JsValue;
use wasm_bindgen_test::wasm_bindgen_test;

use super::page::{Page, get, shape};

#[wasm_bindgen_test]
fn a_value_is_a_text_as_it_would_be_typed() {
    let mut page = Page::leader_crash();
    page.run_until(200_000.0);
    for (expression, value) in
        [("leader", "S1"), ("leaders + 1", "2"), ("S2.role", "follower"), ("up < 5", "false")]
    {
        let answer = page.get("evaluate", &[expression.into()]);
        assert_eq!(answer.as_string().as_deref(), Some(value), "{expression}");
    }
}

#[wasm_bindgen_test]
fn suggestions_include_the_length_already_typed() {
    let page = Page::leader_crash();
    let answer = page.get("complete", &["S1.comm".into()]);
    assert_eq!(get(&answer, "begun"), 4);
    let word = get(&get(&answer, "words"), "0");
    assert_eq!(shape(&word), "word: string, about: string");
    assert_eq!(get(&word, "word"), "commitIndex");
}

#[wasm_bindgen_test]
fn a_search_reports_when_the_predicate_becomes_true_and_keeps_no_trace() {
    let mut page = Page::leader_crash();
    assert_eq!(page.get("begin_search", &["leader = S1".into()]), JsValue::FALSE);
    let mut descriptions = Vec::new();
    for _ in 0..100 {
        page.step();
        if page.get("becomes_true", &[]) == JsValue::TRUE {
            descriptions.extend(page.get("describe_match", &[]).as_string());
        }
    }
    assert_eq!(
        descriptions,
        ["S1 wins term 1 with votes from S1, S2, S4"],
        "it becomes true once, and stays so"
    );
    assert_eq!(get(&page.get("events", &[10.into()]), "length"), 0);
}
