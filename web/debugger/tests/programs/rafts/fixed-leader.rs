//! The beginning of a CS 3700 program, for checks in real time. 0000 always leads, and replicates each put.
//!
//! The variable `BUG` plants a mistake. Each process leaves a file that is named after its ID.

use std::collections::HashMap;
use std::net::UdpSocket;
use std::{env, fs, io, process};

const LEADER: &str = "0000";

/// The course's messages are flat, and their strings have no escapes.
fn field<'a>(message: &'a str, name: &str) -> &'a str {
    let rest = message.split_once(&format!("\"{name}\":")).map_or("", |(_, rest)| rest);
    rest.split('"').nth(1).unwrap_or_default()
}

fn main() -> io::Result<()> {
    let arguments = Vec::from_iter(env::args());
    let (port, id) = (&arguments[1], &arguments[2]);
    let bug = env::var("BUG").unwrap_or_default();
    fs::write(format!("{}.pid", process::id()), "")?;

    let socket = UdpSocket::bind("127.0.0.1:0")?;
    socket.connect(format!("127.0.0.1:{port}"))?;
    let send = |to: &str, kind: &str, more: &str| {
        let message = format!(r#"{{"src":"{id}","dst":"{to}","leader":"{LEADER}","type":"{kind}"{more}}}"#);
        socket.send(message.as_bytes()).map(drop)
    };

    send("FFFF", "hello", "")?;
    if id == LEADER {
        send("FFFF", "heartbeat", "")?;
    }

    let mut store = HashMap::new();
    let mut waiting = HashMap::new();
    let mut buffer = [0; 65_535];

    loop {
        let length = socket.recv(&mut buffer)?;
        let message = String::from_utf8_lossy(&buffer[..length]);
        let [from, kind, request, key, value] =
            ["src", "type", "MID", "key", "value"].map(|name| field(&message, name).to_string());
        let of_request = format!(r#","MID":"{request}""#);

        match kind.as_str() {
            "heartbeat" => assert!(bug != "panics" || id != "0001", "nobody expects a heartbeat"),
            "get" | "put" if id != LEADER => send(&from, "redirect", &of_request)?,
            "get" => {
                let value = store.get(&key).filter(|_| bug != "forgets").map_or("", String::as_str);
                send(&from, "ok", &format!(r#"{of_request},"value":"{value}""#))?;
            }
            "put" => {
                send("FFFF", "append", &format!(r#"{of_request},"key":"{key}","value":"{value}""#))?;
                waiting.insert(request, (from, key, value, 1));
            }
            "append" => send(&from, "append_reply", &of_request)?,
            _ => {
                let Some((client, key, value, copies)) = waiting.get_mut(&request) else { continue };
                *copies += 1;
                if *copies == 3 {
                    store.insert(key.clone(), value.clone());
                    send(client, "ok", &of_request)?;
                }
            }
        }
    }
}
