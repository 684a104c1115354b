package store

import (
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/projection"
)

// An irregular finding says that something which has happened broke a rule. It is stored with the command of a filing,
// an answer or a correction, and not in an event. This file lists its case for auditors, and reports it to the head. A
// case with the doubt procedure.CodeHeldOnPaper is listed in the same way.

// irregularEntry is a new event with which a command that has listed findings takes effect.
type irregularEntry struct {
	event       *procedure.Event
	alterations []record.Alteration
	told        *procedure.Holder // see record.Command.ToldOfIrregular
}

// alterationsOf returns the alterations under which the findings of one command list its case.
func alterationsOf(findings []procedure.Finding) (alterations []record.Alteration) {
	if slices.ContainsFunc(findings, procedure.Finding.IsIrregular) {
		alterations = append(alterations, record.AlteredIrregular)
	}
	if slices.ContainsFunc(findings, func(f procedure.Finding) bool { return f.Code == procedure.CodeHeldOnPaper }) {
		alterations = append(alterations, record.AlteredByEarlierDay)
	}
	return alterations
}

// noteIfIrregular remembers the entry of a command with its case's new events, if it has listed findings.
func (effect *commandEffect) noteIfIrregular(sent record.Command) {
	at := slices.IndexFunc(effect.entries, func(e *procedure.Event) bool { return e.Type == sent.EntryType() })
	if alterations := alterationsOf(sent.Warnings); at >= 0 && len(alterations) > 0 {
		entry := irregularEntry{event: effect.entries[at], alterations: alterations, told: sent.ToldOfIrregular}
		effect.part.irregular = append(effect.part.irregular, entry)
	}
}

// reportIrregular lists the case that f has just folded, and collects the messages about the entries.
func (o *outbox) reportIrregular(f *projection.Fold, entries []irregularEntry) error {
	for _, entry := range entries {
		for _, how := range entry.alterations {
			f.NoteAlteration(*entry.event, how)
		}
		if entry.told == nil {
			continue
		}

		state, err := o.reader.caseState(o.tx, f, *entry.event)
		if err != nil {
			return err
		}
		o.messages = append(o.messages, notify.ReportIrregular(state.Case, *entry.event, *entry.told))
	}
	return nil
}

// noteStoredIrregular lists a case that is folded from scratch as reportIrregular has listed it.
func noteStoredIrregular(tx *gorm.DB, f *projection.Fold) error {
	answers, err := readDoubtedAnswers(tx, f.Number)
	for _, answer := range answers {
		for _, how := range alterationsOf(answer.Warnings) {
			f.NoteAlteration(procedure.Event{Seq: answer.Seq, At: answer.At}, how)
		}
	}
	return err
}
