//! `quorumscope serve` and `quorumscope open`: serve the built-in page to this machine.

use super::{CommandOutput, FAULT, link};
use crate::text::serve as words;
use clap::Args;
use std::io::{self, BufRead, BufReader, IsTerminal, Read, Write, stderr, stdout};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::sync::Arc;
use std::time::Duration;
use std::{env, thread};

/// The single-file page. It's empty if `build/main.rs` skipped it.
const PAGE: &str = include_str!(concat!(env!("OUT_DIR"), "/quorumscope.html"));

/// The port that the server tries first on every start. It's fixed because browsers store runs and lesson progress per
/// port.
const USUAL_PORT: u16 = 8321;
/// The longest fragment to pass to a browser's launcher. Windows limits a command to 8,191 characters.
const FRAGMENT_BYTES_MAX: usize = 8_000;
/// The path of a redirect page. It sends the browser on to links that are too long for the browser's launcher.
const FORWARD: &str = "open";
const REQUEST_BYTES_MAX: u64 = 256 * 1024;
const IDLE_LIMIT: Duration = Duration::from_secs(60);

#[derive(Debug, Default, Args)]
pub(super) struct Options {
    #[arg(long, value_name = "N", help = words::port(USUAL_PORT))]
    port: Option<u16>,
    #[arg(long, help = words::NO_BROWSER)]
    no_browser: bool,
}

/// Returns true if the program runs in a terminal without arguments. Scripts get a usage error instead of
/// a server that never exits.
pub(super) fn is_implied() -> bool {
    env::args_os().len() == 1 && stdout().is_terminal()
}

pub(super) fn open(file: &str, options: &Options) -> CommandOutput {
    let link = link::link(file, None, Some(""));
    if link.code == 0 { serve(link.output.trim_end(), options) } else { link }
}

/// Serves the page until the process is stopped. Returns only if it can't start.
pub(super) fn serve(fragment: &str, options: &Options) -> CommandOutput {
    if PAGE.is_empty() {
        return failure(words::NO_PAGE);
    }
    let (address, listener) = match listen(options.port) {
        Ok(bound) => bound,
        Err(error) => return failure(&words::cannot_listen(&error.to_string())),
    };
    let is_long = fragment.len() > FRAGMENT_BYTES_MAX;
    let url = format!("http://{address}/{}", if is_long { FORWARD } else { fragment });
    let forward: Option<Arc<str>> = is_long.then(|| forwarding_page(fragment).into());
    // Keep serving even if nobody reads the output.
    let _ = writeln!(stdout(), "{}", words::serving(&url));
    if !options.no_browser {
        // Some launchers don't return until the browser exits.
        thread::spawn(|| open::that(url).or_else(|_| writeln!(stderr(), "{}", words::OPEN_IT)));
    }
    loop {
        // Browsers open spare connections and leave them idle, so each one needs its own thread.
        let forward = forward.clone();
        let started = listener.accept().and_then(|(stream, _)| {
            thread::Builder::new().spawn(move || answer(&stream, forward.as_deref()))
        });
        if started.is_err() {
            thread::sleep(Duration::from_millis(100));
        }
    }
}

/// Returns an HTML page that redirects to the app with this URL fragment. An HTTP redirect won't do, because a `Location`
/// header has a size limit.
fn forwarding_page(fragment: &str) -> String {
    // The fragment is percent-encoded, so `&` is its only special character.
    let fragment = fragment.replace('&', "&amp;");
    // Without an icon, browsers ask for /favicon.ico and log an error.
    let icon = r#"<link rel="icon" href="data:,">"#;
    format!("<!doctype html>{icon}<meta http-equiv=\"refresh\" content=\"0; url=/{fragment}\">")
}

fn failure(sentence: &str) -> CommandOutput {
    CommandOutput { diagnostics: format!("{sentence}\n"), code: FAULT, ..CommandOutput::default() }
}

fn listen(port: Option<u16>) -> io::Result<(SocketAddr, TcpListener)> {
    let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
    let listener = port.map_or_else(|| bind(USUAL_PORT).or_else(|_| bind(0)), bind)?;
    Ok((listener.local_addr()?, listener))
}

fn answer(mut stream: &TcpStream, forward: Option<&str>) -> io::Result<()> {
    stream.set_read_timeout(Some(IDLE_LIMIT))?;
    stream.set_write_timeout(Some(IDLE_LIMIT))?;
    let mut lines = BufReader::new(stream.take(REQUEST_BYTES_MAX)).split(b'\n');
    let Some(request) = lines.next().transpose()? else { return Ok(()) };
    // Read all headers, or closing the connection may truncate the response.
    while lines.next().transpose()?.is_some_and(|line| !line.trim_ascii().is_empty()) {}
    let request = String::from_utf8_lossy(&request);
    let mut parts = request.split([' ', '?']);
    let method = parts.next();
    let page = match parts.next().and_then(|path| path.strip_prefix('/')) {
        Some("" | "index.html") => Some(PAGE),
        Some(FORWARD) => forward,
        _ => None,
    };
    let (status, body) = match (method, page) {
        (Some("GET" | "HEAD"), Some(page)) => ("200 OK", page),
        (Some("GET" | "HEAD"), None) => ("404 Not Found", ""),
        _ => ("501 Not Implemented", ""),
    };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: text/html; charset=utf-8\r\nContent-Length: {}\r\n\
         Cache-Control: no-cache\r\nConnection: close\r\n\r\n",
        body.len()
    );
    stream.write_all(head.as_bytes())?;
    if method == Some("HEAD") { Ok(()) } else { stream.write_all(body.as_bytes()) }
}
