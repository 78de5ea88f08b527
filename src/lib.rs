//! Quorumscope: a masterless, Dynamo-style key-value cluster that runs in a web page.
//!
//! A run is a scenario, a seed and a list of commands. The simulator turns them into a `World` and a `Trace`,
//! and the projection turns those into a scene. The page renders the scene as SVG and converts clicks into
//! messages. See ARCHITECTURE.md for the layers.

pub mod app;
pub mod check;
mod checked;
#[cfg(not(target_arch = "wasm32"))]
pub mod cli;
pub mod dynamo;
pub mod export;
pub mod lab;
pub mod lesson;
pub mod limits;
pub mod link;
pub mod projection;
pub mod scenario;
pub mod scene;
pub mod sim;
mod stage_view;
pub mod text;
pub mod time;

#[cfg(target_arch = "wasm32")]
pub mod ui;
