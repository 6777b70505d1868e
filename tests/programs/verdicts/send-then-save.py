# A restart sends the invoice twice
processes: assume = 2
links: assume = "reliable"
crashes: assume = 1, "recover"
correct: assume = 1
remember: setting = False   # fix: Mark it as sent afterwards
is_sent: disk = False
inbox = []

async def on_start():
    if me == 0 and not is_sent:
        send(1, "invoice")
        if remember:
            is_sent = True

def on_invoice(sender):
    inbox.append("invoice 7")

def never_twice(processes):
    """An invoice is sent once"""
    return len(processes[1].inbox) > 1
