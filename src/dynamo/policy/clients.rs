//! The rules under which clients coordinate their own requests (section 6.4 of the Dynamo paper).

use super::{ClientRetry, Coordinator, Detector, Knob, Policy, QuorumMode, Topology, TopologyWord};

impl Policy {
    pub(crate) fn clients_ask_replicas(&self) -> bool {
        self.coordinator == Coordinator::Client && !self.has_leaders()
    }

    pub(crate) fn topology_word(&self) -> TopologyWord {
        match (self.topology, self.coordinator) {
            (Topology::Masterless, Coordinator::Node) => TopologyWord::Masterless,
            (Topology::Masterless, Coordinator::Client) => TopologyWord::ClientCoordinated,
            (Topology::SingleLeader, _) => TopologyWord::SingleLeader,
            (Topology::LeaderPerPartition, _) => TopologyWord::LeaderPerPartition,
        }
    }

    /// Sets both the topology and the coordinator.
    pub(crate) fn set_topology_word(&mut self, word: TopologyWord) {
        (self.topology, self.coordinator) = match word {
            TopologyWord::Masterless => (Topology::Masterless, Coordinator::Node),
            TopologyWord::ClientCoordinated => (Topology::Masterless, Coordinator::Client),
            TopologyWord::SingleLeader => (Topology::SingleLeader, Coordinator::Node),
            TopologyWord::LeaderPerPartition => (Topology::LeaderPerPartition, Coordinator::Node),
        };
    }

    /// Returns true if clients coordinate their own reads (if `is_read`) or their own writes (if not). They can't
    /// coordinate writes that a replica must store first, as with vector clocks or leaders.
    pub(crate) fn client_coordinates(&self, is_read: bool) -> bool {
        self.clients_ask_replicas() && (is_read || !self.stores_first())
    }

    /// Switches off the rules that can't work if clients coordinate their own requests. Clients keep no hints, hear no
    /// heartbeats, and have no other coordinator to try.
    pub(crate) fn fit_to_clients(&mut self) {
        if self.clients_ask_replicas() {
            self.quorum_mode = QuorumMode::Strict;
            self.hinted_handoff = false;
            self.detector = Detector::Lazy;
            self.client_retry = ClientRetry::None;
        }
    }

    /// Returns the first rule that [`Self::fit_to_clients`] would change.
    pub(crate) fn conflict_with_clients(&self) -> Option<Knob> {
        let mut fitting = self.clone();
        fitting.fit_to_clients();
        Knob::ALL.iter().copied().find(|knob| knob.value(self) != knob.value(&fitting))
    }
}
