//! The part of the reference about fixes and figures.

use crate::run::program::ReferenceSection;
use bivalent_wire::phrase;

pub static SECTIONS: [ReferenceSection; 2] = [
    (
        phrase!("Title and fixes", "标题与修复"),
        &[
            ("# Sold twice", phrase!("The first comment is the title.", "第一行注释就是标题。")),
            (
                "lock: setting = False  # fix: Take a lock",
                phrase!(
                    "A fix: the checker searches again with this setting on. Test it with if lock:. There may be four.",
                    "一种修复：模型检测器会打开这个设置项再搜索一遍。在程序里用 if lock: 判断。最多可以有四种。"
                ),
            ),
        ],
    ),
    (
        phrase!("Captions, what-ifs and options", "说明文字、假设情形与选项"),
        &[
            (
                "title: Sold twice\nrun: counterexample\nprogram:",
                phrase!(
                    "A text with the line program: states its title, its search and its fixes above that line. Its comments then mean nothing.",
                    "文本里有 program: 这一行时，标题、搜索和修复都写在它上面，注释不再有特殊含义。"
                ),
            ),
            (
                "Shop receives buy: Too late.\nend: Sold twice.",
                phrase!(
                    "Captions: for the first step with these words, and for the last step.",
                    "说明文字：分别对应第一个含有这些词的步骤，以及最后一步。"
                ),
            ),
            (
                "point at Shop receives buy: The stock is stale",
                phrase!(
                    "Writes a note at that event of the diagram.",
                    "在时空图中的该事件旁写一条标注。"
                ),
            ),
            (
                "what if: Take a lock\n  lock: on\n  end: Bob has to wait.",
                phrase!("A fix, with a caption of its own.", "一种修复，以及它自己的说明文字。"),
            ),
            (
                "what if: The shop crashes\n  after: 4\n  do: crash.1",
                phrase!("Adds a fault after step 4.", "在第 4 步之后注入一个故障。"),
            ),
            (
                "view: diagram\ntime: down\nhide: p2, heartbeat\nnames: Ann, Shop, Bob",
                phrase!(
                    "The picture (diagram, network or log), its direction, what it leaves out, and the names of the processes.",
                    "画面（diagram、network 或 log）、时间方向、要隐藏的内容，以及各进程的名字。"
                ),
            ),
            (
                "from: 3\nto: 12\nposter: 9\nloop: yes",
                phrase!(
                    "The first and last step, the step of the still picture, and whether the figure repeats.",
                    "起止步骤、静态图所用的步骤，以及是否循环播放。"
                ),
            ),
            (
                "theme: dark\nwidth: 480\nautoplay: yes\nlang: zh-Hans",
                phrase!("How the figure appears in an article.", "插图在文章中的显示方式。"),
            ),
        ],
    ),
];
