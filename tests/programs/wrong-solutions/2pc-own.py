# Wrong: the coordinator commits on a majority if its own vote is yes.
may_veto: setting = False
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
    elif len(votes) >= majority and proposed == 1:
        send(everyone, "outcome", 1)

def on_outcome(sender, value):
    decide(value)

def never_overruled(processes):
    has_veto = any(p.proposed == 0 for p in processes)
    return has_veto and any(p.decided == 1 for p in processes)
