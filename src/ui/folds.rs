//! The workbench's collapsible sections. Their state is stored per browser tab.

use super::browser;

const UNFOLDED: &str = "quorumscope.unfolded";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fold {
    Replicas,
    Messages,
    Log,
    Timeline,
    Versions,
    /// A phone's sheet shows all panels.
    Sheet,
    /// The presenter view shows the request, the clocks and the view's own controls.
    Details,
}

impl Fold {
    const ALL: [Self; 7] = [
        Self::Replicas,
        Self::Messages,
        Self::Log,
        Self::Timeline,
        Self::Versions,
        Self::Sheet,
        Self::Details,
    ];

    pub(crate) fn name(self) -> &'static str {
        ["replicas", "messages", "log", "timeline", "versions", "sheet", "details"][self as usize]
    }
}

/// The set of expanded sections.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Unfolded([bool; 7]);

impl Unfolded {
    pub(crate) fn stored() -> Self {
        let names = browser::kept_in_tab(UNFOLDED).unwrap_or_default();
        Self(Fold::ALL.map(|fold| names.split(' ').any(|name| name == fold.name())))
    }

    pub(crate) fn has(self, fold: Fold) -> bool {
        self.0[fold as usize]
    }

    pub(crate) fn set(&mut self, fold: Fold, is_open: bool) {
        self.0[fold as usize] = is_open;
        let open = Fold::ALL.into_iter().filter(|fold| self.has(*fold));
        browser::keep_in_tab(UNFOLDED, &open.map(Fold::name).collect::<Vec<_>>().join(" "));
    }
}
