//! The library's main entry point, for driving a simulated cluster from code. Each action is a step of a scenario's
//! script, so it has a file's rules and errors.

mod inspect;
mod reply;

pub use reply::{Reply, Sibling};

use crate::load::{self, TypedWords};
use crate::scenario::{self, LiveScript, Problem, unknown};
use crate::sim::names::composed;
use crate::text::run as words;
use serde_json::{Value as Json, json};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// A simulated cluster that you drive by the names of its nodes, clients and keys.
///
/// Time is simulated, and passes only while a request waits for its reply, or in [`wait`](Self::wait). The same
/// calls always give the same results. The [guide](crate) has examples.
///
/// A method returns a [`Problem`] if the call is wrong, such as for an unknown name, and the run is then unchanged.
/// A request that misses its quorum is no `Problem`: its [`Reply`] says how it ended.
///
/// A run takes up to 4,095 requests and faults. For more load, use a `traffic` [step](Self::step).
#[derive(Debug)]
pub struct Run {
    script: LiveScript,
    /// For each client that `connect` has tied to a node, that node's name.
    connections: BTreeMap<String, String>,
}

/// # Start
impl Run {
    /// Starts an empty cluster with Dynamo's rules: N = 3, R = W = 2, a sloppy quorum and vector clocks.
    /// With fewer nodes, the three numbers are capped. A message takes 5 to 15 ms.
    pub fn new(nodes: &[&str], clients: &[&str]) -> Result<Self, Problem> {
        let file = json!({"version": 1, "cluster": {"nodes": nodes}, "clients": clients});
        // Lines and columns would point into a file that the caller never saw.
        Self::from_json(&file.to_string())
            .map_err(|problem| Problem::without_place(problem.sentence()))
    }

    /// Loads a scenario, and plays its script if it has one. Fails if an `expect` step does.
    ///
    /// The presets are `dynamo`, `riak`, `cassandra`, `dynamodb` and `mysql`. [`File`](scenario::format::File)
    /// describes every field.
    ///
    /// ```
    /// # use quorumscope::Run;
    /// let mut run = Run::from_json(r#"{
    ///     "version": 1,
    ///     "seed": 7,
    ///     "cluster": {"preset": "cassandra", "nodes": ["A", "B", "C"], "quorum": {"n": 3, "r": 1, "w": 3}},
    ///     "clients": ["Alice"]
    /// }"#)?;
    /// run.crash("C")?;
    /// assert!(!run.put("Alice", "cart", &["milk"])?.is_ok());
    /// # Ok::<(), quorumscope::scenario::Problem>(())
    /// ```
    pub fn from_json(text: &str) -> Result<Self, Problem> {
        let script = LiveScript::start(scenario::parse(text)?)?;
        Ok(Self { script, connections: BTreeMap::new() })
    }

    /// Plays a story, written as under **Text** in the page. Fails at its first bad line.
    ///
    /// ```
    /// # use quorumscope::Run;
    /// let mut run = Run::from_story(
    ///     "3 nodes, W = 3, R = 1, strict
    ///      Alice puts milk, eggs via A
    ///      Kill C",
    /// )?;
    /// assert!(!run.put("Alice", "cart:42", &["jam"])?.is_ok());
    /// assert_eq!(Run::from_story("Heal\nKill Z").unwrap_err().line(), 2);
    /// # Ok::<(), quorumscope::scenario::Problem>(())
    /// ```
    pub fn from_story(text: &str) -> Result<Self, Problem> {
        let story = load::story(text);
        story.check().map_err(|mut errors| errors.remove(0))?;
        let scenario = story.scenario(TypedWords::Dropped)?.with_warnings(story.remarks());
        let script = LiveScript::after(scenario, story.run);
        Ok(Self { script, connections: BTreeMap::new() })
    }
}

/// # Send requests
///
/// Each returns once its client has a reply or gives up. Messages to the slower replicas may still be on their way.
impl Run {
    /// Writes a cart of `items`. It replaces the versions that this client last read or wrote. With vector clocks,
    /// any other version stays as a sibling.
    pub fn put(&mut self, client: &str, key: &str, items: &[&str]) -> Result<Reply, Problem> {
        self.send(client, "put", json!({"key": key, "value": items}))
    }

    /// Reads a key. The client remembers the reply's clock, and sends it with its next write.
    pub fn get(&mut self, client: &str, key: &str) -> Result<Reply, Problem> {
        self.send(client, "get", json!({"key": key}))
    }

    /// Writes the union of the siblings that this client last read or wrote. Fails if the client knows no version of
    /// the key, so call [`get`](Self::get) first.
    pub fn merge(&mut self, client: &str, key: &str) -> Result<Reply, Problem> {
        let world = self.history().world();
        let merger = &world.clients()[position("client", client, &world.names().clients)?];
        let known = world.names().find_key(&composed(key));
        if !known.is_some_and(|key| merger.knows_version(key.id)) {
            return Err(Problem::without_place(words::nothing_to_merge(client, key)));
        }
        self.send(client, "merge", json!({"key": key, "rule": "union"}))
    }

    /// Sends the client's later puts, gets and merges to this node only. A client that hasn't been connected picks a node
    /// for each request.
    pub fn connect(&mut self, client: &str, node: &str) -> Result<(), Problem> {
        let names = self.history().world().names();
        position("client", client, &names.clients)?;
        position("node", node, &names.nodes)?;
        self.connections.insert(composed(client).into_owned(), node.to_owned());
        Ok(())
    }

    fn send(&mut self, client: &str, action: &str, mut fields: Json) -> Result<Reply, Problem> {
        fields["client"] = json!(client);
        if let Some(node) = self.connections.get(composed(client).as_ref()) {
            fields["via"] = json!(node);
        }
        let request = self.script.play_request(&json!({action: fields}).to_string())?;
        Ok(Reply::of(&request, self.script.observed()))
    }
}

/// # Break things, and let time pass
///
/// A fault takes no time, and the other nodes have to notice it by themselves.
impl Run {
    /// Kills a node. It keeps what it has stored, and the messages that it has sent still arrive.
    pub fn kill(&mut self, node: &str) -> Result<(), Problem> {
        self.step(&json!({"kill": [node]}).to_string())
    }

    /// Works like [`Run::kill`], but also loses the messages that the node was still sending.
    pub fn crash(&mut self, node: &str) -> Result<(), Problem> {
        self.step(&json!({"crash": [node]}).to_string())
    }

    /// Starts a crashed node again. Any other node stays as it is.
    pub fn restart(&mut self, node: &str) -> Result<(), Problem> {
        self.step(&json!({"restart": [node]}).to_string())
    }

    /// Splits the network into sides that can't reach each other. Each side lists nodes and clients. A node or client that
    /// no side lists reaches every side.
    pub fn partition(&mut self, sides: &[&[&str]]) -> Result<(), Problem> {
        self.step(&json!({"partition": sides}).to_string())
    }

    /// Ends the partition.
    pub fn heal(&mut self) -> Result<(), Problem> {
        self.step(&json!({"heal": true}).to_string())
    }

    /// Lets simulated time pass, so that messages arrive, nodes notice each other and hints are handed off.
    /// A copy can stay old however long you wait, if no hint, read or anti-entropy reaches it.
    pub fn wait(&mut self, time: Duration) -> Result<(), Problem> {
        self.step(&json!({"advance": format!("{}us", time.as_micros())}).to_string())
    }

    /// Plays one step of a script, in JSON. [`Action`](scenario::format::Action) lists them, such as `delete`,
    /// `pause`, `join` and `set`.
    ///
    /// A request in a step doesn't wait for its reply, so several can overlap. Give it an `id` to look it up.
    ///
    /// ```
    /// # let mut run = quorumscope::Run::new(&["A", "B", "C"], &["Alice"])?;
    /// run.step(r#"{"set": {"quorum": {"n": 3, "r": 1, "w": 3}}}"#)?;
    /// run.step(r#"{"put": {"id": "first", "client": "Alice", "key": "name", "value": "Ann"}}"#)?;
    /// run.step(r#"{"run_until": "idle"}"#)?;
    /// assert_eq!(run.request("first")?.answered.len(), 3);
    /// # Ok::<(), quorumscope::scenario::Problem>(())
    /// ```
    pub fn step(&mut self, json: &str) -> Result<(), Problem> {
        self.script.play(json)
    }
}

/// Finds a name, or returns an error that suggests the nearest.
fn position(what: &str, name: &str, known: &[Rc<str>]) -> Result<usize, Problem> {
    let name = composed(name);
    known.iter().position(|it| **it == *name).ok_or_else(|| {
        let known: Vec<&str> = known.iter().map(AsRef::as_ref).collect();
        Problem::without_place(unknown(what, &name, &known))
    })
}
