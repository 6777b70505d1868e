# Write this yourself: commit (1) only if everybody votes for it. | 自己动手：全体赞成才能提交（1）。
may_veto: setting = False          # each process may vote no | 每个进程都可能投反对票
votes = {}

def on_start():
    if me == 0:
        send(everyone, "prepare")

def on_prepare(sender):
    if proposed is None:
        propose(choice([0, 1]) if may_veto else 1)
    send(sender, "vote", proposed)

def on_vote(sender, value):
    votes[sender] = value
    if value == 0:
        send(everyone, "outcome", 0)
    elif len(votes) >= majority:   # Is this enough to commit? | 这样就可以提交了吗？
        send(everyone, "outcome", 1)

def on_outcome(sender, value):
    decide(value)

def never_overruled(processes):
    has_veto = any(p.proposed == 0 for p in processes)
    return has_veto and any(p.decided == 1 for p in processes)
