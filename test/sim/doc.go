// Package sim is a deterministic simulator of cases. It drives the real HTTP handlers, store, workflows and activities
// with skipped time; only Temporal's server is replaced (package memengine). A seed decides the district, the cases and
// every step.
//
// This package is the harness. The models and stories of each feature are in the folders below it, and package models
// lists them all. The tests here explore random seeds, and check that the harness notices planted faults.
//
// One seed makes a World, picks a Model, and plays a few of its cases one after the other. In each step something
// happens to an open case: a task is answered, somebody uses another action that the API offers, the staff changes, or
// time passes. At a random step the world becomes Calm: nobody is late or mistaken any more, vacant posts are filled,
// and every case must end within a bound.
//
// After every step the common invariants (invariants.go) and those of the case's Driver are checked. Invariants are
// written from the law: they read the API and call no code that computes what they judge.
//
// A story is a test that plays fixed steps under the same invariants. Its helpers are in the files script*.go.
//
// # What happens in a seed
//
// The district has people with two posts, vacant posts, namesakes, and two communities with one name. People are
// mostly lawful, and sometimes late, mistaken or self-interested. Besides their answers, these things happen:
//   - Units are renamed, moved and merged, also in ways that must be refused.
//   - Custom posts take over duties. Clerks prepare filings and answers (代拟), which are signed or returned. Leaders
//     who only read try the writes of others.
//   - A filer or a holder is dismissed or hands his work over, and gets a post that only reads, in a street or the
//     district.
//   - The administrator attempts two-person steps alone, with accounts that he resets, creates, imports, hands over
//     or has delegated to. A buyer's clerk attempts a supplier's reset with a second post or a delegation.
//   - A whole stage, and the children of a case, are urged at once (催办).
//   - Tasks stay unanswered until every reminder has come, and are extended, suspended and reassigned meanwhile.
//   - Rolls, ballots and assemblies are drawn to land on each side of each threshold, with the other thresholds
//     met. -counts=threshold lists them.
//   - Whoever has filed or answered in a community gets the street's post that decides next, or the reverse, and
//     sometimes leaves the first.
//
// # Invariants of all procedures
//
// The package comment of each feature lists its own invariants.
//
// Every case:
//   - No request gets a 5xx, no command stays pending, and no activity fails.
//   - An offered action with valid input is accepted.
//   - A repeated request does nothing.
//   - A settled field cannot be overwritten.
//   - No applicant judges their own case.
//   - Nobody is late for another's delay.
//   - No notice has an unfilled variable.
//   - A closed case accepts no action and its event log is intact.
//
// The graph: every case moves along the edges of its graph. It may also repeat a step, take an optional one, pass
// over one that it may skip or has done, and end early. A changed form, an amendment, a linked case's ruling, a
// take-back, an operator's return or a migration may put it anywhere, until it is beyond where it stood. This is
// checked when a seed or a story ends, with the product's own graph and internal/cases/casepath. The picture of a
// closed case has its end and no open step.
//
// Reminders:
//   - Every deadline is counted again, with the simulator's own holiday table.
//   - Each task gets exactly the reminders of its deadline, on time, and none once it is closed.
//   - An escalation goes to the holder's own leader. Without one it goes to the stage's superior, and for a community
//     to its own street.
//   - In admissions and list revisions, messages reach only the post's holders and their deputies.
//
// Rules across cases: a second convention, election or small purchase that arrives when the first is stored and not
// yet projected is refused as it is in turn.
//
// Two commands at once: an answer and a withdrawal that reach a case in one workflow task are taken in turn: the
// answer has its effects first.
//
// Loss of the engine: every open case is rebuilt, and ends with the same events as in a run without the loss.
//
// Units:
//   - After a change every open task is still open, and on somebody's desk or reported as unmanned.
//   - Closed cases, their notices and their record read as before.
//   - A preview or a refused change changes nothing.
//
// Posts:
//   - A custom post gets the tasks of its duties, keeps a duty while it has tasks, and stands in the record by its
//     title.
//   - A leader who only reads is offered no action, and his writes are refused, except those of his own account.
//   - Nobody approves what he has filed or requested in another post.
//   - Who has left a post reads no more of a case than a stranger in his new one, is offered no answer, and can
//     neither withdraw it nor print a slip.
//
// Two people: one person completes no count sheet, certified result or supplier's reset, gets no second officer's
// or 督查's post, and removes no officer.
//
// Corrections:
//   - Only who is offered one makes it, and the preview agrees.
//   - It takes effect exactly when everybody has confirmed it, and its proposer cannot.
//
// Answers and filings that a clerk prepares (代拟):
//   - Nothing takes effect before it is signed.
//   - The clerk cannot submit it, and nobody can once it is returned.
//   - Personal tasks and those of independent posts cannot be prepared, others can.
//   - The record names both.
//
// Urging (催办):
//   - Urging a stage reaches exactly those who can be urged.
//   - No task is urged within 2 hours, or more than 3 times a day.
//
// # Mixed seeds
//
// Every odd seed is mixed. It plays one round, and draws all of these as well:
//   - Slips. A filing or an answer gets a wrong value of any type. Its author or his successor corrects it some
//     steps later, or after the end. People also correct free texts, with or without the right to.
//   - Confirmations are given, refused or withdrawn, at once or while the case goes on.
//   - Earlier days. The day must lie in its bounds, and marks a late answer that it makes timely.
//   - Silence, at fewer tasks than in other seeds.
//   - Losses of the engine, after 3 of 100 steps, and after a quarter of the corrections and earlier days.
//   - One self-interested person. He draws from every write on a task, a case, a contract or a delegation, often after
//     a deadline has passed. He gets the rights that he needs through a built-in post, a custom post or a delegation;
//     the operator makes the attempts that only an operator can. He files as one of two heads.
//     He raises an amount or changes a payee, and tries to confirm, approve and pay what he has changed.
//
// Five families of rules are checked in these seeds. They are computed from the record, the messages and the API's
// answers, and share no code with the guards.
//
// The rules money.*:
//   - No payment is higher than what another person has approved, or goes to another payee.
//   - Where a definition's own order allows a higher one, the payer is warned.
//   - Nobody approves what he has corrected.
//   - An approved value is corrected with an approver or the superior.
//   - Nothing is paid while its correction waits.
//   - The payer's task names an approver and his amount.
//
// The rules payments.*, which every seed checks when its cases have closed:
//   - The list of payments, its export, the 发放表 and the yearly table have the sums that the record gives, also after
//     the bank has returned a payment and after it has been made again. A mixed seed tries corrections in between.
//
// The rules time.*:
//   - What was late stays late unless the superior confirms. After any action the task or period and its case say so,
//     the report counts the task, and the auditor's filter lists a passed deadline that was moved or lifted.
//   - A payment whose day has passed gets no later one without a review.
//   - Nothing has happened later than its entry.
//   - No hearing is shortened.
//   - A confirmation is due no later than a task that it holds.
//   - Meetings and openings take an earlier day.
//   - No deadline that the platform sets in a built-in procedure falls on a day off. A step of an election whose
//     planned day has passed is due at once, on any day.
//
// The rules told.*:
//   - Whoever has approved money hears of its correction.
//   - He and whoever got a copy hear of an early end.
//   - A post confirms the removal of its open task.
//   - The superior confirms in a closed case, unless the corrected fields only inform.
//   - Nobody is told of a task that his own answer has opened.
//
// The rules truth.*:
//   - The picture shows a task as done only if it was answered, and with the day of the act.
//   - No notice is signed by an owners' committee of a community.
//
// The rules recover.*: every open case is rebuilt after each loss.
//
// A model follows the record in order and knows only its own input. So its audit is not reported after a world's
// first correction or earlier day. After the first slip or scheme only generalRules are, and a refused request or a
// dead end is not: the seed ends there, and the run counts it as stopped/…. The even seeds keep all invariants, and
// make slips checks that a corrected case ends as it should.
//
// # Silence
//
// In the mixed seeds and in every third of the others, the holders of some tasks do not answer. Each task of a case
// has the same chance, and one that other units have too has a higher one. Everybody else cooperates meanwhile. On
// each working day after the task's last day, the simulator runs the detectors and the digests, and reads what
// people see.
//
// The last day is the deadline, or else the expected day, which counts as at most 60 working days after the task
// opened. A task that shows neither gets 10. Unless the
// task closes by itself:
//   - Each of the 6 working days after the last day: 运行监控 lists the task; each holder who is not recused is
//     reminded, with at most one daily digest; it has no red card unless it has a deadline.
//   - By the 6th: another person has a message that names the task, can open the case, and may urge or reassign it.
//     He does not get the same weekly digest again within a month.
//   - On the 6th: each other unit that has answered the same stage has its next task, or its case waits for a date.
//   - The day after the last day of listed work: the case has ended.
//   - When the task is answered at last: if other units had answered the same stage, neither their next task nor a
//     common step opens only now.
//   - The working day after it has closed: 运行监控 does not list it, and nobody has been reminded of it since.
//
// lawfulJoins in silence_joins.go lists the stages after which a case may wait for all units, such as a 会签. In a
// random definition only a unit's own lane is checked, and only when the task is answered. Branches with different
// stages are not compared.
//
// When all bounds have passed, the person who was told urges or reassigns the task, and the operator often gives it
// to a new colleague. That must work, and the task may then be answered.
//
// # Slips
//
// A seed plays one round without changes of staff or units: calmly if it is even, and with some returns and
// amendments if it is odd. The run keeps its accepted requests on a tape, and a copy of the database before each
// filing or answer with a form. That one run serves up to 40 slips, each in another field, the unreached fields
// first and then the least tried ones. The models share the time evenly, but one with unreached fields gets 20
// times as much, and passes over most seeds of a template whose fields are all reached. While any field is
// unreached, a seed that has none of them gives way after four slips. A model writes its optional fields in these
// runs, and its Precede plays first what some fields refer to.
//
// A slip is a replay of the tape from one copy, without the models. One value that the entry wrote is spoiled by
// its type: another digit, day, unit, choice, file, character or flag, or rows swapped or dropped. If two such
// values are caught, a name is mistaken for another of its list. Before a random later answer, after the end, or as
// soon as a request no longer fits, would replace the slip or begins the online marking of the wrong bidders, the
// same person, or the substitute of a recused post, sends the true value as a correction, with whatever the server
// has discarded or chosen because of the slip; a private field of a task that was handed on is corrected by the
// post of its stage. Whoever is asked to confirm agrees, whoever is asked again answers as before, and a contract
// that was registered anew is opened from its case. In every second replay the engine loses its data after LOSSES
// of 100 writes.
//
// A slip is caught if the entry is refused, or stores the same form as the true value; up to four wrong values are
// tried.
//
// A slip is final if the correction gets 409 correction.final, changes nothing, and its refusal goes on to name a
// remedy.
//
// A slip is corrected if all of this holds:
//   - The outcome, title and form of every case, the registers, the list and the contracts equal the clean run's.
//   - The documents have all its sentences.
//   - Each of its notices is in force, as published or as corrected, and every other notice has a correction
//     notice, except for the terms of a tender that had ended.
//   - The confirmers, and the first stage that is asked again, are those of the preview.
//   - Somebody confirms what is published, has ended or goes back, except for a field that only informs. Nobody
//     confirms a contact.
//   - Earlier hashes stand.
//   - Another post cannot correct it, and the proposer cannot confirm it.
//
// Serial numbers, the wording of an answer's button and a notice's remarks that it replaces another or gives back a
// seat are not compared, and days only if the case has not gone back. Nor is the text of a notice that the case
// lacked before the correction, nor then any printed notice, unless a running case goes back: the correction
// publishes it with the facts of that day, or not at all if the case has closed. The periods of the approval form
// are on record as they have run, so they are left out then, after a slip in a day, and if a task has ended before
// the correction. So are its counts of answers after a slip in a day, which may have added a reporting period. Of
// another case that has ended without being completed before the correction, only the outcome is compared. A closed
// case keeps its result, with a note that it has been corrected since. If the slip has ended it otherwise, or the
// preview warns that a later case was judged by the wrong value, only its values and the notices of the preview are
// checked.
//
// Anything else has failed, unless the replay cannot tell. A slip is untested if the tape does not replay even
// without it, the district has nobody to confirm, the slip has undone the only change of a revision, or going back
// has cost days that a later request does not allow for. The report counts the verdicts of each field, ends with
// the final fields by refusal, and prints one reproduction of each kind of failure. A run of an hour or more also
// fails if it has not reached a writable field. make test-all plays fixed seeds of every model, and plants a fault for
// each clause: see package slips and slip_test.go.
//
// A run does not spoil what residents, suppliers or other systems enter, leave a field empty, carry a wrong name
// into later entries, or try the remedy that a refusal names.
//
// # What is not checked
//
// Besides crashes, true concurrency and the console, these gaps are known:
//   - The simulator runs no batches, and moves no unit to another district.
//   - Reminder times are not checked after 2027, or where several rounds share one clock, and the day of the early
//     reminder is taken from the stage.
//   - One task is silent at a time, and never an optional one or that of a service account.
//   - The rules on money do not cover payments in the contract ledger, which has its own invariants, or random
//     definitions, which pay nothing.
//   - Paper and door ballots are not tried at the edges of the window.
package sim
