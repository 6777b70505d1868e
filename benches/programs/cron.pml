/* The steps of tests/programs/checker/cron.py for Spin. Define N, the number of replicas. A replica has
   at most one message or timer pending, so its phase stands for that too. */
mtype = { ASLEEP, LOCKING, REFUSED, GRANTED, RUNNING, UNLOCKING, UNLOCKED, DONE };
mtype phase[N] = ASLEEP;
bool locked;
byte last_slot, runs;
#define AT(p) phase[_pid] == p
#define GO(p) phase[_pid] = p
active [N] proctype Replica() {
end: do
 :: d_step { AT(ASLEEP) -> GO(LOCKING) }
 :: d_step { AT(LOCKING) ->
      if :: locked || last_slot >= 1 -> GO(REFUSED)
         :: else -> locked = true; last_slot = 1; GO(GRANTED)
      fi }
 :: d_step { AT(REFUSED) -> GO(DONE) }
 :: d_step { AT(GRANTED) -> runs++; assert(runs <= 1); GO(RUNNING) }
 :: d_step { AT(RUNNING) -> GO(UNLOCKING) }
 :: d_step { AT(UNLOCKING) -> locked = false; GO(UNLOCKED) }
 :: d_step { AT(UNLOCKED) -> GO(DONE) }
 od }
