//! Rules that the real system runs, and that its preset or a lesson leaves off.

use super::preset;

pub(crate) const SWITCH_ON: &str = "Switch it on";
#[cfg(target_arch = "wasm32")]
pub(crate) const SWITCH_GOSSIP_ON: &str = "Switch gossip on";

#[cfg(target_arch = "wasm32")]
pub(crate) fn note(preset_name: &str) -> String {
    format!("We switched it off. The real {} runs it.", preset(preset_name).0)
}

/// Names the rules that a lesson has switched off. If `follows_counts`, the text continues the quorum settings, as in "R =
/// 1 · no hints". Otherwise it's "hints switched off", since "no hints" alone would read as a title.
#[cfg(target_arch = "wasm32")]
pub(crate) fn list(rules: &[crate::dynamo::policy::Knob], follows_counts: bool) -> Option<String> {
    use crate::dynamo::policy::Knob;
    let name = |rule: &Knob| match rule {
        Knob::QuorumMode => "stand-ins",
        Knob::HintedHandoff => "hints",
        Knob::AntiEntropy => "anti-entropy",
        Knob::Gossip => "gossip",
        other => super::knob(*other).0,
    };
    let names = Vec::from_iter(rules.iter().map(name));
    (!names.is_empty()).then(|| match follows_counts {
        true => format!(" · no {}", names.join(", no ").to_lowercase()),
        false => format!("{} switched off", names.join(", ").to_lowercase()),
    })
}

pub(crate) fn no_repair(preset_name: &str) -> String {
    let system = preset(preset_name).0;
    format!(
        "No repair will come by itself: we switched anti-entropy off. The real {system} runs it."
    )
}
