package ops

import (
	"time"

	"gongzhi/internal/procedure/wording"
)

// A finding is a problem that a detector sees now, and an incident is the stored record of that problem over time.
// After each run of the detectors (a sweep), this file opens, updates, reopens and resolves incidents to match the
// findings.

// Change is the new state of an incident, with the entries to append to its history.
type Change struct {
	Incident Incident
	New      bool
	Found    bool // the sweep found its cause, so its cases are those of the finding
	History  []Entry
}

// Merge reconciles the current findings with the known incidents of one kind (unresolved, quiet, or resolved within
// reopenWindow) and returns the changes. It alone decides when an incident opens and resolves.
func Merge(kind Kind, known []Incident, found []Finding, now time.Time) []Change {
	wait := debounces[kind]
	byCause := map[string]Incident{}
	for _, i := range known {
		if old, twice := byCause[i.Cause]; !twice || (old.State == Resolved && !old.Quiet) {
			byCause[i.Cause] = i
		}
	}

	var changes []Change
	seen := map[string]bool{}
	for _, f := range found {
		if seen[f.Cause] {
			continue
		}

		seen[f.Cause] = true
		if f.Unchecked {
			continue
		}

		i, old := byCause[f.Cause]
		if f.Since.IsZero() {
			interrupted := i.Missing != nil && now.Sub(*i.Missing) > wait.after // no sweep came in time to resolve it
			f.Since = now
			if old && ((i.State != Resolved && !interrupted) || i.Quiet) {
				f.Since = i.Since
			}
		}

		switch {
		case old && i.State != Resolved:
			changes = append(changes, refreshIncident(i, f, now))
		case old && i.Quiet && len(f.Cases) <= i.Count && !isDueAgain(i, now):
			// A user closed it while the cause persisted, and it has not grown.
		case now.Sub(f.Since) < wait.before:
		case old && (i.Quiet || (i.Ended != nil && now.Sub(*i.Ended).Abs() < reopenWindow)):
			changes = append(changes, reopenIncident(i, f, now))
		default:
			changes = append(changes, openIncident(kind, f, now))
		}
	}

	for _, i := range known {
		if seen[i.Cause] || (i.State == Resolved && !i.Quiet) {
			continue
		}
		seen[i.Cause] = true
		if i.Quiet { // its cause has gone: should it come back, that is something new
			i.Quiet = false
			changes = append(changes, Change{Incident: i})
			continue
		}
		changes = append(changes, markMissing(i, wait.after, now))
	}

	return changes
}

// isDueAgain reports whether a user closed the incident of a missed deadline or of a duty at least a month ago.
func isDueAgain(i Incident, now time.Time) bool {
	isOwed := i.Kind == Overdue || i.Facts[FactDuty] != ""
	return isOwed && i.Ended != nil && !now.Before(i.Ended.AddDate(0, 1, 0))
}

// openIncident returns the change that creates an open incident from a finding, with its first history entry.
func openIncident(kind Kind, f Finding, now time.Time) Change {
	i := Incident{
		Kind:    kind,
		State:   Open,
		Version: 1,
		Opened:  now,
		Seen:    now,
		Times:   1,
		Count:   len(f.Cases),
		Finding: f,
	}
	return Change{Incident: i, New: true, Found: true, History: []Entry{{At: now, What: Opened, Text: f.Sentence.Text}}}
}

// reopenIncident returns the change that opens a resolved incident again with the finding f, and clears its assignee.
func reopenIncident(i Incident, f Finding, now time.Time) Change {
	i.State = Open
	i.Seen = now
	i.Ended = nil
	i.How = ""
	i.Missing = nil
	i.Assignee = ""
	i.Named = ""
	i.Quiet = false
	i.Cured, i.CuredBy = nil, ""
	i.Times++
	i.Version++
	i.Finding, i.Count = f, len(f.Cases)
	return Change{Incident: i, Found: true, History: []Entry{{At: now, What: Reopened, Text: f.Sentence.Text}}}
}

// refreshIncident updates an unresolved incident from its finding. It adds a history entry only if the number
// of cases changed.
func refreshIncident(i Incident, f Finding, now time.Time) Change {
	c := Change{Found: true}
	if len(f.Cases) != i.Count {
		c.History = append(c.History, Entry{At: now, What: Changed, Text: f.Sentence.Text})
	}
	i.Seen = now
	i.Missing = nil
	i.Finding = f
	i.Count = len(f.Cases)
	c.Incident = i
	return c
}

// markMissing notes that an incident's cause was not found, and resolves the incident once the cause has been
// absent for after.
func markMissing(i Incident, after time.Duration, now time.Time) Change {
	if i.Missing == nil {
		i.Missing = &now
	}
	if now.Sub(*i.Missing) < after {
		return Change{Incident: i}
	}
	i.Version++
	i.State = Resolved
	i.Ended = &now
	i.How = "原因已消除"
	if i.Cured != nil && !i.Cured.After(*i.Missing) { // the cause disappeared after the repair
		i.How = "处置后已恢复"
	}
	return Change{Incident: i, History: []Entry{{At: now, What: Ended, Text: i.How + "。"}}}
}

func plainSentence(text string, tone wording.Tone) wording.Sentence {
	return wording.Sentence{Text: text, Parts: []wording.Phrase{{Text: text}}, Tone: tone}
}
