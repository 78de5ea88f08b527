//! The rules under which clients coordinate their own requests (section 6.4 of the Dynamo paper).

use super::{ClientRetry, Coordinator, Detector, Knob, Policy, QuorumMode, Topology, TopologyWord};

/// The rules that work only while nodes coordinate the requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NodeRules {
    quorum_mode: QuorumMode,
    hinted_handoff: bool,
    detector: Detector,
    client_retry: ClientRetry,
}

impl Policy {
    pub(crate) const fn node_rules(&self) -> NodeRules {
        let Self { quorum_mode, hinted_handoff, detector, client_retry, .. } = *self;
        NodeRules { quorum_mode, hinted_handoff, detector, client_retry }
    }

    pub(crate) const fn set_node_rules(&mut self, rules: NodeRules) {
        self.quorum_mode = rules.quorum_mode;
        self.hinted_handoff = rules.hinted_handoff;
        self.detector = rules.detector;
        self.client_retry = rules.client_retry;
    }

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
            self.set_node_rules(NodeRules {
                quorum_mode: QuorumMode::Strict,
                hinted_handoff: false,
                detector: Detector::Lazy,
                client_retry: ClientRetry::None,
            });
        }
    }

    /// Returns the first rule that [`Self::fit_to_clients`] would change.
    pub(crate) fn conflict_with_clients(&self) -> Option<Knob> {
        let mut fitting = self.clone();
        fitting.fit_to_clients();
        Knob::ALL.iter().copied().find(|knob| knob.value(self) != knob.value(&fitting))
    }
}
