//! Says how to get Node and a browser on this kind of system.

use crate::pins::NODE_MAJOR;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Debian,
    /// Ubuntu differs from Debian: its Chromium is a snap, which can't read the tests' files, and its Node.js can be too
    /// old.
    Ubuntu,
    Fedora,
    Arch,
    MacOs,
    Windows,
    Other,
}

impl System {
    pub fn here() -> Self {
        match std::env::consts::OS {
            "macos" => Self::MacOs,
            "windows" => Self::Windows,
            _ => Self::of_release(&std::fs::read_to_string("/etc/os-release").unwrap_or_default()),
        }
    }

    /// Identifies the distribution from the text of os-release(5). Its own `ID` takes priority over the related
    /// distributions in `ID_LIKE`.
    fn of_release(text: &str) -> Self {
        let field =
            |name| text.lines().find_map(|line| line.strip_prefix(name)).unwrap_or_default();
        let ids = [field("ID="), field("ID_LIKE=")].map(|ids| ids.trim_matches(['"', '\'']));
        let known = ids.iter().flat_map(|ids| ids.split(' ')).find_map(|id| match id {
            "debian" => Some(Self::Debian),
            "ubuntu" => Some(Self::Ubuntu),
            "fedora" => Some(Self::Fedora),
            "arch" => Some(Self::Arch),
            _ => None,
        });
        known.unwrap_or(Self::Other)
    }

    pub fn how_to_get_node(self) -> String {
        let command = match self {
            Self::Ubuntu => "sudo snap install node --classic",
            Self::Fedora => "sudo dnf install nodejs npm",
            Self::Arch => "sudo pacman -S nodejs npm",
            Self::MacOs => "brew install node",
            Self::Windows => "winget install OpenJS.NodeJS.LTS",
            // Debian 12 has Node 18.
            Self::Debian | Self::Other => {
                return format!(
                    "get Node {NODE_MAJOR} or later, with npm, from https://nodejs.org/en/download"
                );
            }
        };
        format!("get Node {NODE_MAJOR} or later, with npm: `{command}`")
    }

    pub fn how_to_get_a_browser(self) -> &'static str {
        match self {
            Self::Debian => "run `sudo apt-get install chromium chromium-headless-shell`",
            Self::Fedora => "run `sudo dnf install chromium`",
            Self::Arch => "run `sudo pacman -S chromium`",
            Self::MacOs => "run `brew install --cask google-chrome`",
            Self::Windows => "run `winget install Google.Chrome`",
            Self::Ubuntu | Self::Other => "install Chrome from https://www.google.com/chrome",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::System;

    #[test]
    fn a_distribution_gets_the_advice_of_its_nearest_ancestor() {
        for (release, system) in [
            ("VERSION_ID=\"12\"\nID=debian\n", System::Debian),
            ("ID=ubuntu\nID_LIKE=debian\n", System::Ubuntu),
            ("ID=linuxmint\nID_LIKE=\"ubuntu debian\"\n", System::Ubuntu),
            ("ID=\"rocky\"\nID_LIKE=\"rhel centos fedora\"\n", System::Fedora),
            ("ID=alpine\n", System::Other),
            ("", System::Other),
        ] {
            assert_eq!(System::of_release(release), system, "{release}");
        }
    }
}
