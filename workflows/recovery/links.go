package recovery

import (
	"slices"

	"gongzhi/internal/procedure"
	"gongzhi/workflows/caserun"
)

// To rebuild a case, recovery needs the signals that related cases have sent it. This file finds those cases in its
// event log (its "record").

// isFiledAboutParent reports whether a child was filed about its parent, as a complaint is, and not opened by it.
func isFiledAboutParent(c procedure.Child) bool { return c.Key == c.Case }

// linkedCases returns the linked cases that a record names, each with its outcome if it has ended.
func linkedCases(events []procedure.Event) (list []procedure.Child) {
	for _, e := range events {
		switch e.Type {
		case procedure.ChildOpened:
			list = append(list, procedure.PayloadOf[procedure.Child](e))
		case procedure.ChildEnded:
			ended := procedure.PayloadOf[procedure.Child](e)
			if i := slices.IndexFunc(list, func(c procedure.Child) bool { return c.Case == ended.Case }); i >= 0 {
				list[i] = ended
			}
		}
	}
	return list
}

// hasOpenCaseFiledAbout reports whether a case that was filed about this one, and so may suspend it, is still open.
func hasOpenCaseFiledAbout(events []procedure.Event) bool {
	return slices.ContainsFunc(linkedCases(events), func(c procedure.Child) bool {
		return isFiledAboutParent(c) && c.Outcome == nil
	})
}

// possibleSenders returns the numbers of the cases that may have signalled this case: joined cases, cases filed about
// it, and its parent. It adds the open children if running is true, and the closed children if ended is true. Children
// are optional because there may be hundreds, and they seldom send a signal that the parent's events do not show.
func possibleSenders(filing procedure.Filing, events []procedure.Event, running, ended bool) (numbers []string) {
	for _, e := range events {
		if e.Type == procedure.CaseJoined {
			j := procedure.PayloadOf[procedure.Joined](e)
			numbers = slices.DeleteFunc(numbers, func(n string) bool { return n == j.Into+j.Case })
			if !j.Undone {
				numbers = append(numbers, j.Into+j.Case)
			}
		}
	}

	for _, c := range linkedCases(events) {
		if isFiledAboutParent(c) || (c.Outcome == nil && running) || (c.Outcome != nil && ended) {
			numbers = append(numbers, c.Case)
		}
	}

	if filing.Parent != nil {
		numbers = append(numbers, filing.Parent.Case)
	}
	return numbers
}

// impliedSignals returns the signals that the record of a case implies. They stand in for those of a case that cannot
// be replayed, such as one that an operator has closed without its workflow.
func impliedSignals(filing procedure.Filing, events []procedure.Event) (sent []Signal) {
	opened := linkedCases(events)
	for _, e := range events {
		tell := func(to, about string, o procedure.Outcome) {
			news := procedure.FamilyNews{Case: about, Outcome: o}
			sent = append(sent, Signal{caserun.Outgoing{To: to, Name: procedure.FamilySignal, Payload: news}, e.At})
		}
		switch e.Type {
		case procedure.ChildEnded:
			ended := procedure.PayloadOf[procedure.Child](e)
			for _, next := range opened {
				if next.After == ended.Key && ended.Outcome != nil {
					tell(next.Case, ended.Case, *ended.Outcome)
				}
			}
		case procedure.CaseClosed:
			o := procedure.PayloadOf[procedure.Closed](e).Outcome
			if filing.Parent != nil {
				tell(filing.Parent.Case, filing.Case, o)
			}
			for _, child := range opened {
				if child.Ends && child.Outcome == nil && o.State == procedure.Terminated {
					tell(child.Case, filing.Case, o)
				}
			}
		}
	}
	return sent
}

// signalsWithoutEvents sorts the signals to a case in place, oldest first, and returns those that cause no event in its
// record. The others are reconstructed from their events, or have not arrived.
func signalsWithoutEvents(signals []Signal, filing procedure.Filing, events []procedure.Event) (list []Signal) {
	linked, joined := map[string]bool{}, map[string]bool{}
	for _, c := range linkedCases(events) {
		linked[c.Case] = true
	}
	closed := events[len(events)-1].Type == procedure.CaseClosed
	slices.SortStableFunc(signals, func(a, b Signal) int { return a.At.Compare(b.At) })

	for _, s := range signals {
		keep := false
		switch news := s.Payload.(type) {
		case procedure.JoinNews:
			keep = closed && news.Event == procedure.JoinCompleted
		case procedure.FamilyNews:
			parent := filing.Parent
			if news.Joins == nil {
				keep = (parent != nil && (parent.Case == news.Case || parent.After == news.Case)) || s.isDemand()
				break
			}
			keep, joined[news.Case] = linked[news.Case] && joined[news.Case], true // the first one is the link itself
		}
		if keep {
			list = append(list, s)
		}
	}

	return list
}

// currentSignals returns the sent signals that no later one has replaced, and that are therefore safe to resend. closed
// says that the sender has ended; otherwise JoinReleased signals are dropped too.
func currentSignals(sent []Signal, closed bool) (list []Signal) {
	for i, s := range sent {
		replaced := slices.ContainsFunc(sent[i+1:], func(o Signal) bool {
			return o.To == s.To &&
				o.Name == s.Name &&
				o.subjectCase() == s.subjectCase() &&
				o.isDemand() == s.isDemand()
		})
		news, joins := s.Payload.(procedure.JoinNews)
		// A sender that is still open may have been joined again by the case that it released, so do not resend that
		// release.
		if !replaced && (closed || !joins || news.Event != procedure.JoinReleased) {
			list = append(list, s)
		}
	}
	return list
}
