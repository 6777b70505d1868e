//! `adversary`: schedules messages against a protocol as in the FLP impossibility proof.

use super::explore::counterexample_link;
use super::{CommandResult, OutputFormat, Report, text};
use bivalent_playground::play_adversary;
use bivalent_playground::{Link, open_at_link_step};
use bivalent_wire::AdversaryResult;
use bivalent_wire::say;
use bivalent_wire::words::{Language, list};
use serde_json::json;

#[derive(clap::Args)]
pub struct Arguments {
    /// The run: a URL, the part after its #, or a file. The adversary starts at the link's current step
    #[arg(default_value = "v1/paxos?n=3&at=0")]
    pub link: String,
    /// Number of stages; each ends by delivering the oldest pending message or event
    #[arg(long, value_name = "N", default_value_t = 1000)]
    stages: u32,
    #[command(flatten)]
    format: OutputFormat,
}

pub fn run_adversary(arguments: &Arguments, language: Language) -> CommandResult {
    let mut run = open_at_link_step(Link::read(&arguments.link)?)?;
    let result =
        play_adversary(&run, arguments.stages, language).map_err(|why| why.say(language))?;
    let AdversaryResult { stages, steps, longest_wait, description, trace } = result;
    let link = counterexample_link(&mut run, &trace)?;
    let text = if arguments.format.json {
        text::format_json(&json!({
            "stages": stages,
            "steps": steps,
            "longestWait": longest_wait,
            "told": description,
            "link": link,
        }))?
    } else {
        let each = list(language, steps.iter().map(u32::to_string));
        let played = say!(
            language,
            "Steps taken by each process: {each}. Longest time in flight: {longest_wait} actions. The run begins:",
            "各进程执行的步数：{each}。最长在途时间：{longest_wait} 个动作。运行的开头：",
        );
        format!("{description}\n{played}\n{link}\n")
    };
    Ok(Report { text, ..Report::default() })
}
