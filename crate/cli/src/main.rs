//! Serves Raft Playground on localhost. The files of the page are part of the program.

use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, Ipv6Addr, TcpListener, TcpStream};
use std::process::ExitCode;
use std::time::Duration;
use std::{env, thread};

/// Each file's path and content, listed by `build.rs`.
static SITE: &[(&str, &[u8])] = include!(concat!(env!("OUT_DIR"), "/site.rs"));

const USAGE: &str = "\
raft-playground [--port N]
  Serves the page on http://localhost:8080, or on the next free port.

This program only serves. The commands grade, run, trace and so on are in the npm package.";

/// Generous, because browsers send the cookies of every other program on localhost.
const LONGEST_REQUEST: usize = 64 * 1024;

fn main() -> ExitCode {
    let arguments: Vec<String> = env::args_os().skip(1).map(|word| word.to_string_lossy().into()).collect();
    let arguments: Vec<&str> = arguments.iter().flat_map(|word| word.splitn(2, '=')).collect();
    match run(arguments.strip_prefix(&["serve"]).unwrap_or(&arguments)) {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::from(2)
        }
    }
}

fn run(arguments: &[&str]) -> Result<(), String> {
    match arguments {
        // The same port each time if possible: a browser keeps progress and drafts by address.
        [] => serve(8080, 8179)?,
        ["--port", text] => {
            let wrong = |_| format!("--port is {text:?}: a whole number from 0 to 65535 is allowed");
            let port = text.parse().map_err(wrong)?;
            serve(port, port)?;
        }
        ["help" | "--help" | "-h"] => println!("{USAGE}"),
        ["--version"] => println!("{}", env!("PRODUCT_VERSION")),
        _ => return Err(USAGE.into()),
    }
    Ok(())
}

/// Serves on the first free port of a range until the process is stopped.
fn serve(first: u16, last: u16) -> Result<(), String> {
    let mut listeners = listen(first);
    for port in (first..=last).skip(1) {
        listeners = listeners.or_else(|_| listen(port));
    }

    let failed = |error| format!("cannot listen on port {first}: {error}. Choose another with --port");
    let (v4, v6) = listeners.map_err(failed)?;
    let port = v4.local_addr().map_err(failed)?.port();
    println!("Raft Playground is at http://localhost:{port}/ (Ctrl+C stops it)");

    if let Some(v6) = v6 {
        thread::spawn(move || accept(&v6));
    }
    accept(&v4);
    Ok(())
}

/// A browser may reach "localhost" over IPv4 or IPv6, so the port must be ours for both.
fn listen(port: u16) -> io::Result<(TcpListener, Option<TcpListener>)> {
    let v4 = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;

    match TcpListener::bind((Ipv6Addr::LOCALHOST, v4.local_addr()?.port())) {
        Ok(v6) => Ok((v4, Some(v6))),
        // This machine has no IPv6.
        Err(error) if error.kind() != io::ErrorKind::AddrInUse => Ok((v4, None)),
        Err(_) if port == 0 => listen(0),
        Err(error) => Err(error),
    }
}

fn accept(listener: &TcpListener) {
    for stream in listener.incoming().flatten() {
        // A failure concerns only this connection, which is closed.
        let _ = thread::Builder::new().spawn(|| answer(stream));
    }
}

/// Answers one request.
fn answer(mut stream: TcpStream) -> io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(60)))?;
    let (method, target) = request(&mut stream)?.unwrap_or_default();
    let path = target.split('?').next().unwrap_or_default().trim_start_matches('/');
    let is_folder = path.is_empty() || path.ends_with('/');
    let path = &format!("{path}{}", if is_folder { "index.html" } else { "" });
    let refusal = |status: &'static str| (status, "text/plain", status.as_bytes());
    let (status, kind, body) = match (method.as_str(), SITE.iter().find(|(name, _)| name == path)) {
        ("GET" | "HEAD", Some(&(_, content))) => ("200 OK", media_type(path), content),
        ("GET" | "HEAD", None) => refusal("404 Not Found"),
        ("", _) => refusal("400 Bad Request"),
        _ => refusal("405 Method Not Allowed"),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\nAllow: GET, HEAD\r\n\
         Cache-Control: no-cache\r\nConnection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    if method == "HEAD" { Ok(()) } else { stream.write_all(body) }
}

/// The method and target of a request; `None` if it is malformed or too long.
fn request(stream: &mut TcpStream) -> io::Result<Option<(String, String)>> {
    let (mut buffer, mut length) = (vec![0; LONGEST_REQUEST], 0);
    loop {
        let read = stream.read(&mut buffer[length..])?;
        length += read;
        let mut headers = [httparse::EMPTY_HEADER; 100];
        let mut request = httparse::Request::new(&mut headers);
        match request.parse(&buffer[..length]) {
            Ok(httparse::Status::Complete(_)) => {
                return Ok(request.method.map(String::from).zip(request.path.map(String::from)));
            }
            Ok(httparse::Status::Partial) if read > 0 && length < LONGEST_REQUEST => {}
            _ => return Ok(None),
        }
    }
}

fn media_type(path: &str) -> &'static str {
    match path.rsplit('.').next().unwrap_or_default() {
        "html" => "text/html; charset=utf-8",
        "js" | "mjs" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        "txt" => "text/plain; charset=utf-8",
        "json" => "application/json",
        "webmanifest" => "application/manifest+json",
        "wasm" => "application/wasm",
        "svg" => "image/svg+xml",
        "png" => "image/png",
        "webp" => "image/webp",
        _ => "application/octet-stream",
    }
}
