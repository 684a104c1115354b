package store

import (
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/notify"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// An irregular finding says that something which has happened broke a rule. It is stored with the command of a filing,
// an answer or a correction, and not in an event. This file lists its case for auditors, and reports it to the head.

// irregularEntry is a new event with which a command that has irregular findings takes effect.
type irregularEntry struct {
	event *procedure.Event
	told  *procedure.Holder // see record.Command.ToldOfIrregular
}

// noteIfIrregular remembers the entry of a command with its case's new events, if it has irregular findings.
func (effect *commandEffect) noteIfIrregular(sent record.Command) {
	at := slices.IndexFunc(effect.entries, func(e *procedure.Event) bool { return e.Type == sent.EntryType() })
	if at >= 0 && slices.ContainsFunc(sent.Warnings, procedure.Finding.IsIrregular) {
		entry := irregularEntry{event: effect.entries[at], told: sent.ToldOfIrregular}
		effect.part.irregular = append(effect.part.irregular, entry)
	}
}

// reportIrregular lists the case that f has just folded, and collects the messages about the entries.
func (o *outbox) reportIrregular(f *fold, entries []irregularEntry) error {
	for _, entry := range entries {
		f.noteAlteration(*entry.event, record.AlteredIrregular)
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
func (f *fold) noteStoredIrregular(tx *gorm.DB) error {
	answers, err := readDoubtedAnswers(tx, f.number)
	for _, answer := range answers {
		if slices.ContainsFunc(answer.Warnings, procedure.Finding.IsIrregular) {
			f.noteAlteration(procedure.Event{Seq: answer.Seq, At: answer.At}, record.AlteredIrregular)
		}
	}
	return err
}
