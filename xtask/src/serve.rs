//! `cargo xtask serve`: builds the page and serves it locally.

use crate::server::{Server, Site};
use crate::{dist, process, workspace};
use anyhow::Result;
use clap::Args;
use duct::cmd;
use std::env;

/// Ports to try if none is given.
const PORTS: std::ops::RangeInclusive<u16> = 8080..=8180;

#[derive(Args)]
pub struct Options {
    /// Port to listen on (default: the first free port from 8080)
    #[arg(long)]
    port: Option<u16>,
    /// Don't open a browser
    #[arg(long)]
    no_open: bool,
}

/// Serves the page until interrupted.
///
/// # Errors
/// Fails if the build fails or no port is free.
pub fn run(options: &Options) -> Result<()> {
    dist::build_unsplit()?;
    let site = Site { folder: workspace::dist(), mounts: vec!["/"], compress: false };
    let server = Server::start(site, options.port.map_or(PORTS, |port| port..=port))?;
    let address = server.address("/");
    println!("\nQuorumscope is running at {address} (press Ctrl-C to stop)");
    if !options.no_open {
        open(&address);
    }
    server.wait();
    Ok(())
}

/// Tries to open the address in a browser. Failures are ignored because the address is also printed.
fn open(address: &str) {
    let opener: &[&str] = if cfg!(target_os = "macos") {
        &["open"]
    } else if cfg!(windows) {
        &["cmd", "/C", "start", ""]
    } else if env::var_os("DISPLAY").is_some() || env::var_os("WAYLAND_DISPLAY").is_some() {
        &["xdg-open"]
    } else {
        return;
    };
    if process::find(opener[0]).is_some() {
        let words = opener[1..].iter().copied().chain([address]);
        let _ = cmd(opener[0], words).stdout_null().stderr_null().start();
    }
}
