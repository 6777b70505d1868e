# Skeen, 1981. If the coordinator p0 crashes, the | Skeen，1981。协调者 p0 崩溃后，
# others take over in turn. | 其他进程依次接替。
processes: assume = 3
links: assume = "reliable"
crashes: assume = 2, "stop"
timers: assume = "on time"
problem: assume = "atomic commit"

against: setting = 0  # how many vote to abort | 有几个进程投票中止
precommit_again: setting = True  # after taking over | 接替后重发 precommit
state = "uncertain"
answers = {}

def on_start():
    propose(0 if me < against else 1)
    if me == 0:
        send(everyone, "can_commit")
        set_timer("votes_due", 200)
    else:
        set_timer("take_over", 1000 * me)

def on_can_commit(sender):
    send(sender, "answer", proposed)

def on_answer(sender, answer):
    answers[sender] = answer

def on_votes_due():
    if len(answers) == n and all(answers.values()):
        precommit()
    else:
        announce(0)

def precommit():
    send(everyone, "precommit")
    set_timer("acks_due", 200)

def on_precommit(sender):
    if decided is None:
        state = "committable"
    send(sender, "ack")

def on_ack(sender):
    pass  # a process that does not answer has crashed | 不回答的进程已经崩溃

def on_acks_due():
    announce(1)

def announce(outcome):
    on_outcome(me, outcome)
    send(others, "outcome", outcome)

def on_outcome(sender, value):
    state = "committed" if value else "aborted"
    cancel_timer("take_over")
    decide(value)

def on_take_over():  # the termination protocol | 终止协议
    send(everyone, "state_request")
    set_timer("states_due", 200)

def on_state_request(sender):
    send(sender, "answer", state)

def on_states_due():
    states = set(answers.values())
    if "committed" in states:
        announce(1)
    elif "committable" in states and "aborted" not in states:
        if precommit_again:
            precommit()
        else:
            announce(1)
    else:
        announce(0)

def eventually_all_decide(processes):
    return all(p.crashed or p.decided is not None for p in processes)

band: show = state
leader: show = me == 0
role: show = "coordinator | 协调者" if me == 0 else "participant | 参与者"
chinese: show = {
    "can_commit": "能否提交", "answer": "答复", "answers": "答复", "precommit": "预提交",
    "ack": "确认", "outcome": "结果", "state_request": "询问状态", "votes_due": "投票截止",
    "acks_due": "确认截止", "states_due": "询问截止", "take_over": "接替", "state": "状态",
    "uncertain": "不确定", "committable": "可提交", "committed": "已提交", "aborted": "已中止",
    "value": "值",
}
