//! `quorumscope serve` and `quorumscope open`: serve the built-in page to this machine.

use super::{CommandOutput, FAULT, link};
use crate::text::serve as words;
use clap::Args;
use std::error::Error;
use std::io::{self, IsTerminal, Write, stderr, stdout};
use std::net::Ipv4Addr;
use std::sync::Arc;
use std::{env, thread};
use tiny_http::{Header, Method, Request, Response, Server};

/// The single-file page. It's empty if `build/main.rs` skipped it.
const PAGE: &str = include_str!(concat!(env!("OUT_DIR"), "/quorumscope.html"));

/// The port that the server tries first on every start. It's fixed because browsers store runs and lesson progress per
/// port.
const USUAL_PORT: u16 = 8321;
/// The longest fragment to pass to a browser's launcher. Windows limits a command to 8,191 characters.
const FRAGMENT_BYTES_MAX: usize = 8_000;
/// The path of a redirect page. It sends the browser on to links that are too long for the browser's launcher.
const FORWARD: &str = "open";
const HEADERS: [(&str, &str); 2] =
    [("Content-Type", "text/html; charset=utf-8"), ("Cache-Control", "no-cache")];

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
    let link = link::link(file, None, Some(""), false);
    if link.code == 0 { serve(link.output.trim_end(), options) } else { link }
}

/// Serves the page until the process is stopped. Returns only if it can't listen.
pub(super) fn serve(fragment: &str, options: &Options) -> CommandOutput {
    if PAGE.is_empty() {
        return failure(words::NO_PAGE);
    }
    let server = match listen(options.port) {
        Ok(server) => server,
        Err(error) => return failure(&words::cannot_listen(&error.to_string())),
    };
    let address = server.server_addr();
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
        let request = match server.recv() {
            Ok(request) => request,
            Err(error) => return failure(&words::cannot_listen(&error.to_string())),
        };
        let forward = forward.clone();
        // A tab that reads slowly must not hold up the others.
        thread::spawn(move || answer(request, forward.as_deref()));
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

fn listen(port: Option<u16>) -> Result<Server, Box<dyn Error + Send + Sync>> {
    let bind = |port| Server::http((Ipv4Addr::LOCALHOST, port));
    port.map_or_else(|| bind(USUAL_PORT).or_else(|_| bind(0)), bind)
}

fn answer(request: Request, forward: Option<&str>) -> io::Result<()> {
    let page = match request.url().split('?').next().and_then(|path| path.strip_prefix('/')) {
        Some("" | "index.html") => Some(PAGE),
        Some(FORWARD) => forward,
        _ => None,
    };
    let (status, body) = match (request.method(), page) {
        (Method::Get | Method::Head, Some(page)) => (200, page),
        (Method::Get | Method::Head, None) => (404, ""),
        _ => (501, ""),
    };
    let headers = HEADERS.iter().flat_map(|(name, value)| Header::from_bytes(*name, *value));
    let response =
        Response::new(status.into(), headers.collect(), body.as_bytes(), Some(body.len()), None);
    request.respond(response)
}
