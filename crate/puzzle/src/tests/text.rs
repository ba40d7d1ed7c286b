//! Reading and writing logs.

use oorandom::Rand32;

use crate::{read, write};

use super::{FIGURE_7, puzzle};

fn written(text: &str) -> String {
    write(&puzzle(text)).expect("what was read is within the limits")
}

#[test]
fn reads_logs_as_people_write_them() {
    let forms = [
        "S1: 1 1 2\nS2: 1 1\nS3:",
        "[1,1,2]\n[1, 1]\n[]\n",
        "1 1 2\n1 1\n-",
        "\t1 1 2\n\t1 1\n\t-",
        "    1 2 3\nS1  1 1 2\nS2  1 1\nS3",
        "[[1,1,2],[1,1],[]]",
        "[\n  [1, 1, 2],\n  [1, 1],\n  []\n]",
        "S1 [1,1,2]; S2 [1,1]; S3 []",
        "\u{feff}Logs after the crash\r\n\r\nS1 = 1, 1, 2\r\nS2 = 1, 1\r\nS3 = (empty)\r\n",
        "Figure 3\nlog index: 1 2 3\nS1: 1 1 2 # the old leader\nS2: 1 1 -\nS3: - - -",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t\t\t\n\t\t\t",
        "sep=;\n\"server\";\"1\";\"2\";\"3\"\n\"S1\";\"1\";\"1\";\"2\"\n\"S2\";1.0;1.0;\n\"S3\";;;",
        "replica,log\nS1,1 1 2\nS2,1 1\nS3,",
        "| replica | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | | | |",
        "```\nS1\u{a0}t1 t1 t2\nS2 (1, 1)\nS3 none\n```",
        "- S1: 1 1 2\n- S2: 1 1\n- S3: -",
        "S1: [1][1][2]\nS2: [1] [1] [ ]  <- behind\nS3: []",
        "S1: 1.1 1.2 2.1\nS2: 1.1 1.2\nS3: -",
        "S1: 1:1 2:1 3:2\nS2: 1:1 2:1\nS3: -",
        "S1: [(1,1), (1,2), (2,3)]\nS2: [(1,1), (1,2)]\nS3: []",
        "S1: 1a 1b 2c\nS2: 1a 1b\nS3: -",
        "S1: 1(x<-3) 1(y<-1) 2(x<-2)\nS2: 1(x<-3) 1(y<-1)\nS3: -",
        "S1 [{Term:0 Cmd:<nil>} {Term:1 Cmd:7} {Term:1 Cmd:8} {Term:2 Cmd:9}]\nS2 [{Term:1 Cmd:7} {Term:1 Cmd:8}]\nS3 []",
        "{\"S1\": [1,1,2], \"S2\": [1,1], \"S3\": []}",
        "S1 -> 1 -> 1 -> 2\nS2 → 1 → 1\nS3",
        "S1 & 1 & 1 & 2 \\\\ \\hline\nS2 & 1 & 1 & \\\\\nS3 & & & \\\\",
        "   ┌─┬─┬─┐\nS1 │1│1│2│\nS2 │1│1│ │\nS3 │ │ │ │\n   └─┴─┴─┘",
        "索引： １ ２ ３\nS1: 1 1 2\nS2: 1 1\nS3: -",
        "S1: 1 1 2\nS2: 1 1\nS3: -\nИндекс: 1 2 3",
        "S1 (term 3): 1 1 2\nS2 term=2 log=[1,1]\nS3: - (term 1)",
        "name,term,1,2,3\nS1,2,1,1,2\nS2,2,1,1,\nS3,1,,,",
        "Rechner;1;2;3;Amtszeit\nS1;1;1;2;2\nS2;1;1;;2\nS3;;;;1",
        "server term log\nS1 2 1 1 2\nS2 2 1 1\nS3 1",
        "node,log,commitIndex\nS1,\"1,1,2\",2\nS2,\"1,1\",2\nS3,,0",
        "Figure 3\nIndex,S1,S2,S3\n1,1,1,\n2,1,1,\n3,2,,",
        "| # | S1 | S2 | S3 |\n|-|-|-|-|\n| 1 | 1 | 1 | |\n| 2 | 1 | 1 | |\n| 3 | 2 | | |",
        "S1  S2  S3\n1   1\n1   1\n2",
    ];
    for form in forms {
        assert_eq!(written(form), "S1: 1 1 2\nS2: 1 1\nS3: -\n", "{form}");
    }
}

#[test]
fn reads_names_unknown_logs_crashes_and_the_leader() {
    let cases = [
        (
            "Leader for term 8: 1 4\n(a) 1\n(b) ? crashed",
            "Leader: 1 4 (leader of term 8)\na: 1\nb: ? (down)\n",
        ),
        (
            "Server 1 1 2\nServer 2: 1\nServer 3 [1], leads term 3",
            "Server1: 1 2\nServer2: 1\nServer3: 1 (leader of term 3)\n",
        ),
        (
            "0: 1 2 3\n1 (down): unknown\n2 (leader, term 4): 1",
            "0: 1 2 3\n1: ? (down)\n2: 1 (leader of term 4)\n",
        ),
        ("Example 1\n1) 1 1 2\n(2) 1\n3: down", "1: 1 1 2\n2: 1\n3: ? (down)\n"),
        (
            "20 21\n20\n? <- crashed\nNo later term exists.",
            "S1: 20 21\nS2: 20\nS3: ? (down)\nno later term\n",
        ),
        ("1. <1,1> <2,1>\n2. <1,1>\n3. -", "1: 1 1\n2: 1\n3: -\n"),
        ("[21]\n[21]\n[]", "S1: [21]\nS2: [21]\nS3: -\n"),
        (
            "id,role,term,log\n1,leader,3,1 2\n2,follower,3,1\n3,down,1,1",
            "1: 1 2 (leader of term 3)\n2: 1\n3: 1 (down)\n",
        ),
        ("1 2 3\n1 2\n1\n1", "S1: 1 2 3\nS2: 1 2\nS3: 1\nS4: 1\n"),
    ];
    for (text, expected) in cases {
        assert_eq!(written(text), expected);
        assert_eq!(written(expected), expected);
    }
}

#[test]
fn refuses_what_it_would_have_to_guess_and_names_the_line() {
    let cases = [
        ("S1: 1 x 2\n1\n1\n1", "line 1", "\"x\" is not a term"),
        ("Ann: 1 x 2\n1\n1\n1", "line 1", "\"x\" is not a term"),
        ("Ann: x\n1\n1\n1", "line 1", "\"x\" is not a term"),
        ("1\n1.5\n1", "line 2", "\"1.5\" is not a term"),
        ("1\n\n1122\n1", "line 3", "1 to 200. If these are several entries"),
        ("0 1\n1\n1", "line 1", "term 0 is not allowed"),
        ("1,,2\n1\n1", "line 1", "index 2 is empty"),
        ("S1,,1,2\nS2,1\nS3,1", "line 1", "index 1 is empty"),
        ("S1: -1\n1\n1", "line 1", "index 1 is empty"),
        ("1 ? 2\n1\n1", "line 1", "a whole log"),
        ("index 10 11 12\nS1 3\nS2 3\nS3 3", "line 1", "starts at index 10"),
        ("server,1,2\n1,1,1\n2,1,1\n3,1,1", "line 2", "start this row with a name"),
        (",1,2\n1,1,1\n2,1,1\n3,1,1", "line 2", "start this row with a name"),
        ("Rechner,1,2\nS1,1,1\nS2,1\nS3,1", "line 1", "could be a header or a log"),
        ("S1,1\nS2,1\nS3,1\nTotal,3", "line 4", "does not start a log"),
        ("1\n1\n1\ncommitIndex = 1", "line 4", "does not start a log"),
        ("1\n1\n1\nleader of term 2", "line 4", "has no log"),
        ("a)\n1\n1\n1", "line 1", "has no log"),
        ("Before:\n1\n1\n1", "line 1", "has no log"),
        ("1.1 2.1\n1.1\n1.1", "line 1", "could be an index and a term, or"),
        ("[{1 100} {2 101} {2 102}]\n[]\n[]", "line 1", "neither counts up"),
        ("1a 1b\n1a 1c\n1a", "line 2", "different command at index 2"),
        ("S1: [1][ ][2]\n1\n1", "line 1", "different ways"),
        ("S1: 111 22\nS2: 111 2\nS3: 11", "line 1", "one term or several"),
        ("Alice Bob Carol\n1 1 1\n1 1 1\n2 2 -", "line 1", "a name for each column"),
        ("#,1,2,3\n1,1,1,2\n2,1,1\n3,1", "line 2", "longer than the header"),
        ("S1,2,1,1,2\nS2,2,1,1\nS3,1,1", "logs", "a current term or an entry"),
        ("Stelle: 10 11 12\nS1: 3\nS2: 3 3\nS3: 3", "line 1", "could be a header"),
        ("index,S1,S2,S3\n1,1,#N/A,1", "line 2", "\"#N/A\" is not a term"),
        ("S1: 112\nS2: 11\nS3: 1", "line 1", "one term or several"),
        ("Sıra: 1 2 3\nAli: 1 1 2\nCan: 1 1\nEce: 1", "line 1", "could be a header or a log"),
        ("Rechner,Amtszeit,Protokoll\nS1,2,1 1\nS2,2,1\nS3,1,1", "line 1", "which columns hold entries"),
        ("name,term,1,2\nS1,1,1,2\nS2,1,1\nS3,1,1", "line 2", "the current term is 1"),
        ("index S1 S2 S3\n1 1 1 1\n2 1 1", "line 3", "whose entries"),
        ("index,S1,S2,S3\n5,1,1,1", "line 2", "start with index 1"),
        ("1 2 3 4 5 6 7\n8 9 10 11 12 13\n1", "logs", "13 different terms"),
        ("Week 5\nS1: 1 2\nS2: 1\nS3: 1", "line 1", "a remark or a replica"),
        ("Q3\nS1: 1 2\nS2: 1\nS3: 1", "line 1", "a remark or a replica"),
        ("S1: 1 2\nS2: 1\nS3: 1\nLeader: 1", "line 4", "a remark or a replica"),
        ("a: 1 2\nb: 1\nc: 1\nAmtszeit: 2 2 1", "line 4", "a remark or a replica"),
        ("A:\n1 2\nB:\n1\nC:\n1", "line 1", "Join the lines"),
        ("|1|2|\n|--|--|\n|1|1|\n|1|1|\n|1||", "line 1", "could be a header or a log"),
        ("1,1,1,2\n2,1,1\n3,1,1", "logs", "a replica's number or an entry"),
        ("Server Epoch Log\nS1 2 1 2\nS2 1 1\nS3 1 1", "logs", "a current term or an entry"),
        ("S1: 3 | 1 2\nS2: 2 | 1\nS3: 1 | 1", "logs", "a current term or an entry"),
        ("S1 [1 2] 3\nS2 [1] 2\nS3 [1] 1", "line 1", "holds one log"),
        ("S1 3 [1 2]\nS2 2 [1]\nS3 1 [1]", "line 1", "holds one log"),
        ("S1: 1*3 2\nS2: 1\nS3: 1", "line 1", "'*' is not a term"),
        ("S1: #1 #2\nS2: #1\nS3: #1", "line 1", "'#' is not a term"),
        ("S1: 1 1 2 (3)\n1\n1", "line 1", "only its term"),
        ("[1,1,2] [1,1]\n[1]\n[1]", "line 1", "holds one log"),
        ("T1 1 1 2\nT2 1 1\nT3 1", "line 1", "put a colon"),
        ("S1 leader 1 1\n1\n1", "line 1", "which term it leads"),
        ("1 leads term 1\n1 leads term 2\n1", "line 2", "only one leader"),
        ("a: 1\na: 1\nb: 1", "line 2", "two replicas are named a"),
        ("1\n1\n1 1 1 1 1 1 1 1 1 1 1 1 1", "line 3", "13 entries, and the limit is 12"),
        ("1\n1\n1\n1\n1\n1\n1\n1", "line 8", "the limit is 7 replicas"),
        ("1\n1", "logs", "3 to 7 logs"),
        ("", "logs", "this text has 0"),
        (&"1\n".repeat(20_000), "logs", "the limit is 20000"),
    ];
    for (text, place, words) in cases {
        let why = read(text).expect_err(text);
        assert!(why.place == place && why.message.contains(words), "{text}: {why}");
    }
}

#[test]
fn any_text_is_refused_or_read_and_then_written_without_loss() {
    let pieces = [
        "1",
        "2",
        "12",
        "13",
        "99999999999999999999999",
        " ",
        " ",
        "\n",
        "\n",
        "\r",
        "\t",
        ",",
        ";",
        ":",
        "[",
        "]",
        "?",
        "-",
        "--",
        "(",
        ".",
        ".0",
        "S1",
        "t2",
        "é",
        "٣",
        "\u{feff}",
        "#",
        "|",
        "leader",
        "of",
        "term",
        "down",
        "index",
        "server",
        "log",
        "empty",
        "figure",
        "sep",
        "=",
        "<b>",
        "<-",
        "{",
        ")",
        "\"",
        "no later term",
    ];
    let starts = [
        "",
        "1\n1\n1",
        "a: 1 2\nb: ? down\nc: -",
        FIGURE_7,
        "i,S1,S2,S3\n1,1,1,1\n2,2,,",
        "A B C\n1 1 1\n  2",
        "id,term,1,2\na,2,1,2\nb,1,1\nc,1",
        "(1,a)(2,b)\n(1,a)\n-",
        "1.1 1.2\n1.1\n-",
    ];
    let mut accepted = 0;
    for seed in 0..5_000 {
        let mut random = Rand32::new(seed);
        let mut below = |limit: usize| random.rand_range(0..limit as u32) as usize;
        let mut text = starts[below(starts.len())].to_owned();
        for _ in 0..=below(6) {
            let at = below(text.len() + 1);
            if text.is_char_boundary(at) {
                text.insert_str(at, pieces[below(pieces.len())]);
            }
        }
        if let Ok(puzzle) = read(&text) {
            let again = write(&puzzle).and_then(|written| read(&written));
            assert_eq!(again, Ok(puzzle), "seed {seed}: {text:?}");
            accepted += 1;
        }
    }
    assert!(accepted > 500, "{accepted}");
}
