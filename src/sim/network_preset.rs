//! Network presets, from calm to storm.

use super::latency::Latency;
use super::setup::{Network, Probability};
use crate::time::SimDuration;

/// A network quality preset.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum NetworkPreset {
    /// Low, steady latency and no loss.
    Calm,
    /// Occasional latency spikes.
    Breeze,
    /// Higher latency, with occasional loss and duplication.
    Rain,
    /// High latency and heavy loss.
    Storm,
}

impl NetworkPreset {
    /// All presets, from best to worst.
    pub const ALL: [Self; 4] = [Self::Calm, Self::Breeze, Self::Rain, Self::Storm];

    pub fn network(self) -> Network {
        let ms = SimDuration::from_ms;
        let per_mille = |of: u32| Probability { of, out_of: 1_000 };
        let (latency, lost, doubled) = match self {
            Self::Calm => (Latency::Uniform(ms(5), ms(15)), 0, 0),
            Self::Breeze => (Latency::Exponential { min: ms(5), mean: ms(20) }, 0, 0),
            Self::Rain => (Latency::Exponential { min: ms(5), mean: ms(40) }, 20, 10),
            Self::Storm => (Latency::Exponential { min: ms(10), mean: ms(100) }, 100, 50),
        };
        Network {
            client_latency: latency.clone(),
            latency,
            remote_latency: None,
            loss: per_mille(lost),
            duplicate: per_mille(doubled),
        }
    }

    /// Returns the preset that matches `network`, if any. The distance between data centers isn't part of a preset.
    pub fn of(network: &Network) -> Option<Self> {
        let nearby = Network { remote_latency: None, ..network.clone() };
        Self::ALL.into_iter().find(|preset| preset.network() == nearby)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn presets_round_trip_and_get_rougher() {
        let share = |share: Probability| u64::from(share.of) * 1_000 / u64::from(share.out_of);
        let roughness = |preset: &NetworkPreset| {
            let network = preset.network();
            (network.latency.mean(), share(network.loss), share(network.duplicate))
        };
        assert!(
            NetworkPreset::ALL
                .iter()
                .all(|preset| NetworkPreset::of(&preset.network()) == Some(*preset))
        );
        assert!(
            NetworkPreset::ALL.windows(2).all(|pair| roughness(&pair[0]) < roughness(&pair[1]))
        );
        let faster = Network {
            latency: Latency::Fixed(SimDuration::from_ms(1)),
            ..NetworkPreset::Calm.network()
        };
        assert_eq!(NetworkPreset::of(&faster), None);
    }
}
