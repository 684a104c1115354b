// Package cases is the case service. A case is one run of a procedure, such as an application that passes several
// reviews. The service loads a case as a session may see it, lists the actions on it, checks and stores commands, and
// sends them to the case's Temporal workflow. The API, batches and linked cases all go through it. It has no routes,
// and knows features only as Extensions.
//
// Begin with [Service.Start], which files an application, and [Service.ActOnTask], which answers a task. Both validate
// a request, store it as a command, and deliver the command to the workflow. [Service.Detail] reads the result.
//
// # Files
//
// A name with a star stands for all files that begin with it.
//
//   - The service: deps has Service and what it needs, extension what a feature may add, and inputs and views the
//     types of requests and replies.
//   - Procedures: catalog finds them, and rules* applies the rules of a district or those that a case was filed with.
//     groups says which are switched off.
//   - Loading: load builds Loaded, from which actions and views are computed. case_cache keeps what is costly to read.
//   - Filing: filing*, computed and limits. scheduled files the cases that recur.
//   - Forms: required says which fields are required, typed_form applies unsent input, and returned_entry restores
//     what a returned answer held.
//   - What a user may do: actions* lists it, and actor chooses the post. contact, gone, residents and system_stage
//     block single answers.
//   - Acting: act and act_* validate a request, and deliver stores and sends its command. answer_*, chosen, revision,
//     standard_confirmed and urge are parts of that. drafts keeps what was typed.
//   - Acting for others: preparations* for a leader's assistant, applicant for a resident, and systems for another
//     program. ready ends the tasks that need nobody.
//   - Warnings and money: warnings, doubts, irregular, payment, task_payment and debts.
//   - Changing what is recorded: correction* and form_changes*. amend and amendments change what was decided.
//   - Linked cases: family*, linked_form and joining.
//   - Who holds a task: seating*, offices, unmanned and vacancies.
//   - Who must stand aside: recusal*, intervention, two_people and cosigning. same_person shows who has answered for
//     several units.
//   - Who may read what: private, withheld*, lanes, suppliers, tenure and readable_form.
//   - Pages and lists: detail, events, tasks, desk, brief*, sentence, halted, matter, replies and graph*. all_pages
//     reads a whole list for its export.
//   - Time: deadlines, schedule and duties*. sweep_position says where a periodic pass continues.
//   - Notices: notices* and objections.
//   - Attachments and documents: files, papers, documents*, archive and export.
package cases
