//! Help text and messages for `quorumscope serve` and `quorumscope open`.

pub const SERVE: &str = "Open the simulator in your browser; it works offline";
pub const OPEN: &str = "Open a scenario or lesson in your browser";
pub const NO_BROWSER: &str = "Print the address without opening a browser";
pub const OPEN_IT: &str = "Couldn't open a browser. Copy the address above into one.";
pub const NO_PAGE: &str = "This build doesn't include the page; to add it, run \
    `cargo install --locked --path . --features page` in the source folder.";

pub fn port(usual: u16) -> String {
    format!("Listen on this port (default: {usual}, or a free one if that's taken)")
}

pub fn cannot_listen(why: &str) -> String {
    format!("Couldn't start the server: {why}. Choose another port with --port.")
}

pub fn serving(url: &str) -> String {
    format!(
        "Quorumscope is running at {url}\nOnly this computer can reach it. Press Ctrl+C to stop."
    )
}
