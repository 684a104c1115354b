// Package flow implements procedures defined as data (事项定义): the format of their form, stages and order, a
// validator and a compiler. One workflow interprets all of them. The workflow and the validator use the same Walk, so
// what was checked is what runs.
//
// # Files
//
// Begin with format.go, which has [Definition], and walk.go, which has [Walk]. A definition is read ([Read]),
// checked ([Check]) and published ([Publish]), and its cases walk its lines.
//   - Reading: file*.go read the YAML, and version.go has the versions of the format. expand.go, shorthand.go and
//     basis.go fill in what a file may leave out. library.go and binding.go have the templates.
//   - Parts of the format, often with their checks: conditions.go, computed*.go, field_*.go, date_range.go,
//     happened.go, papers.go, who.go, filer.go, leader.go, office.go, lanes.go, open*.go, call.go, system.go,
//     issue.go, decider.go, pays.go, change.go, cleanup.go, schedule.go, report.go, triage.go, resident*.go,
//     parties.go, recusal.go and register_import.go.
//   - Checking: check*.go find the flaws of single settings. explore*.go walk every way with sample values, which
//     package solver finds. law*.go hold a copy of a template to its fixed parts. uses.go says what the lines read.
//   - Warnings and the meaning of words: warnings.go, tiers.go, silence.go, skip_form.go, vacant_posts.go,
//     disclosure.go, personal_titles.go, meaning.go and announce.go.
//   - Running a case: published.go and compile.go turn a definition into a procedure, and intake.go validates its
//     forms. values.go has what the workflow knows of a form, and position.go where it stands.
//   - Corrections: correction*.go, advance.go and rewind.go.
//   - Moving a case to another version: migrate*.go and standard*.go.
//   - Showing a definition: words.go, difference.go, graph*.go, matter.go and failed_count.go.
//   - general.go has small functions that know nothing of definitions.
package flow
