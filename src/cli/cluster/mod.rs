//! Connects the processes of a search on several machines.
//!
//! `handshake` opens a TCP connection to every other process and checks that it runs the same
//! search. `channels` hands these connections to timely's communication layer.

mod channels;
mod handshake;

use super::{PEER_FAILED, files, print_notice, text};
use bivalent_playground::Cluster;
use bivalent_wire::say;
use bivalent_wire::words::Language;
use channels::TimelyNetwork;
use handshake::Greeting;
use std::error::Error;
use std::net::TcpListener;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::Duration;

#[derive(clap::Args)]
pub struct ClusterArguments {
    /// Distributes the search over several processes. FILE lists their addresses, one host:port per
    /// line. Start each with the same link and options and its own --process
    #[arg(long, value_name = "FILE", requires = "process", conflicts_with_all = ["depth_first", "random"])]
    hosts: Option<PathBuf>,
    /// This process's address in --hosts, counted from 0
    #[arg(long, value_name = "I", requires = "hosts")]
    process: Option<usize>,
    /// Time after which a process that does not connect or respond counts as failed
    #[arg(long, value_name = "SECONDS", default_value_t = 60, requires = "hosts",
          value_parser = clap::value_parser!(u32).range(1..))]
    peer_timeout: u32,
}

/// The processes of a cluster, as one of them sees them.
#[derive(Clone)]
struct Peers {
    addresses: Vec<String>,
    /// The index of this process.
    me: usize,
    timeout: Duration,
    language: Language,
}

impl Peers {
    /// The indices of the other processes.
    fn others(&self) -> impl Iterator<Item = usize> {
        (0..self.addresses.len()).filter(|peer| *peer != self.me)
    }

    fn name(&self, peer: usize) -> String {
        let address = &self.addresses[peer];
        say!(self.language, "process {peer} ({address})", "进程 {peer}（{address}）")
    }

    /// Prints an error and ends this process. The other processes then lose their connection to it
    /// and end too.
    fn fail(&self, error: &str) -> ! {
        // Keeps a second thread from reporting the same failure.
        static FAILING: Mutex<()> = Mutex::new(());
        let _guard = FAILING.lock();
        let error = text::replace_controls(error);
        print_notice(&say!(
            self.language,
            "error: {error}. The search has no result.",
            "error: {error}。搜索没有结果。"
        ));
        std::process::exit(PEER_FAILED.into())
    }
}

impl ClusterArguments {
    pub fn is_enabled(&self) -> bool {
        self.hosts.is_some()
    }

    /// Connects to the other processes, if there are any. `link` and `options` must be equal in
    /// all. Ends this process if that fails. Dropping the cluster waits for the other processes.
    ///
    /// # Errors
    /// Returns an error if the hosts file is invalid, or if this process cannot use its address.
    pub fn connect(
        &self,
        link: &str,
        options: &str,
        language: Language,
    ) -> Result<Cluster, Box<dyn Error>> {
        let (Some(hosts), Some(me)) = (&self.hosts, self.process) else {
            return Ok(Cluster::default());
        };
        let addresses =
            read_hosts(hosts, language).map_err(|why| format!("{}: {why}", hosts.display()))?;
        let count = addresses.len();
        let address = addresses.get(me).ok_or_else(|| {
            format!("--process {me}: expected 0 to {}, one for each address", count - 1)
        })?;
        let listener = TcpListener::bind(address)
            .map_err(|error| format!("--process {me}: cannot listen on {address}: {error}"))?;
        let timeout = Duration::from_secs(self.peer_timeout.into());
        let peers = Peers { addresses, me, timeout, language };
        print_notice(&say!(
            language,
            "Process {me} of {count} is waiting for the others.",
            "进程 {me}（共 {count} 个）正在等待其他进程。"
        ));
        let streams = handshake::connect(&peers, &listener, &Greeting::new(&peers, link, options))
            .unwrap_or_else(|error| peers.fail(&error));
        print_notice(&say!(language, "All processes are connected.", "所有进程均已连接。"));
        Ok(Cluster::new(Box::new(TimelyNetwork::start(peers, streams)?)))
    }
}

fn read_hosts(path: &Path, language: Language) -> Result<Vec<String>, Box<dyn Error>> {
    Ok(parse_hosts(&files::decode(&std::fs::read(path)?, language)?)?)
}

/// Parses one `host:port` per line. Blank lines and comments from `#` on are ignored.
fn parse_hosts(text: &str) -> Result<Vec<String>, String> {
    let mut addresses: Vec<String> = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        let address = line.split('#').next().unwrap_or_default().trim();
        if address.is_empty() {
            continue;
        }
        let is_valid = address.rsplit_once(':').is_some_and(|(host, port)| {
            !host.is_empty() && port.parse::<u16>().is_ok_and(|port| port > 0)
        });
        if !is_valid {
            return Err(format!("line {number}: expected host:port, as in 10.0.0.1:2101"));
        }
        if addresses.iter().any(|known| known == address) {
            return Err(format!("line {number}: {address} is listed twice"));
        }
        addresses.push(address.to_owned());
    }
    if addresses.is_empty() { Err("expected one host:port per line".into()) } else { Ok(addresses) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_file_allows_comments_and_names_the_invalid_line() {
        let hosts = parse_hosts("# rack 1\r\n\ta:1 # first\r\n\r\n[::1]:2101\r\n");
        assert_eq!(hosts, Ok(vec!["a:1".to_owned(), "[::1]:2101".to_owned()]));
        for (text, error) in [
            ("", "expected one host:port"),
            ("a:1\nb", "line 2: expected host:port"),
            ("a:0", "line 1: expected host:port"),
            ("a:1\n\na:1", "line 3: a:1 is listed twice"),
        ] {
            assert!(parse_hosts(text).is_err_and(|it| it.starts_with(error)), "{text:?}");
        }
    }
}
