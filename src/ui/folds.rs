//! The workbench's collapsible sections. Their state is stored per browser tab.

use super::browser;

const UNFOLDED: &str = "quorumscope.unfolded";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fold {
    Request,
    /// The section that lists the copies of the stage's key.
    Replicas,
    Log,
    Timeline,
    /// The side column, which a phone shows in a sheet.
    Sheet,
    /// The side column of the presenter view.
    Details,
}

impl Fold {
    const ALL: [Self; 6] =
        [Self::Request, Self::Replicas, Self::Log, Self::Timeline, Self::Sheet, Self::Details];
    /// The panels that replace the Steps list while they're open. At most one of them is open.
    const PANELS: [Self; 3] = [Self::Request, Self::Replicas, Self::Log];

    pub(crate) fn name(self) -> &'static str {
        ["request", "replicas", "log", "timeline", "sheet", "details"][self as usize]
    }
}

/// The set of expanded sections.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Unfolded([bool; 6]);

impl Unfolded {
    pub(crate) fn stored() -> Self {
        let names = browser::kept_in_tab(UNFOLDED).unwrap_or_default();
        Self(Fold::ALL.map(|fold| names.split(' ').any(|name| name == fold.name())))
    }

    pub(crate) fn has(self, fold: Fold) -> bool {
        self.0[fold as usize]
    }

    /// Closes the panel that has taken the place of the steps.
    pub(crate) fn close_panel(&mut self) {
        Fold::PANELS.into_iter().for_each(|fold| self.set(fold, false));
    }

    pub(crate) fn set(&mut self, fold: Fold, is_open: bool) {
        if is_open && Fold::PANELS.contains(&fold) {
            self.close_panel();
        }
        self.0[fold as usize] = is_open;
        let open = Fold::ALL.into_iter().filter(|fold| self.has(*fold));
        browser::keep_in_tab(UNFOLDED, &open.map(Fold::name).collect::<Vec<_>>().join(" "));
    }
}
