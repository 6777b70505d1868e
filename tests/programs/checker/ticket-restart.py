processes: assume = 2
links: assume = "reliable"
crashes: assume = 2, "recover"
correct: assume = 1

booted: disk = False
issued: disk = 0
got = 0

def on_start():
    if me == 0 and booted:
        send(1, "ticket", issued + 1)
        issued += 1
    booted = True

def on_ticket(sender, ticket):
    got = max(got, ticket)

def always_issued(processes):
    return processes[1].got <= processes[0].issued
