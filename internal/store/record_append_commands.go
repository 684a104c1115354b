package store

import (
	"database/sql"
	"strconv"

	"gorm.io/gorm"

	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
)

// A command is a user's stored request to a case. This file links newly appended events to the commands that caused
// them.

// commandEffect is the events that one command caused.
type commandEffect struct {
	last  int64            // its last event
	first *procedure.Event // its first event that is an answer or that a person caused, if there is one
	kase  string

	entries []*procedure.Event // those that may be its entry: see record.Command.EntryType
	part    *newEvents
}

// settleAndCopyCommands marks the commands that caused events as done. It copies each command's opinion, fields and
// files into its first answer or event of a person, except for objections and replies, which the applicant must not
// read. It returns the interventions among them, and notes their irregular findings in parts.
func settleAndCopyCommands(tx *gorm.DB, parts []newEvents) ([]intervention, error) {
	effects := findCommandEffects(parts)
	if len(effects) == 0 {
		return nil, nil
	}

	var interventions []intervention
	copyToEvent := func(rows *sql.Rows) error {
		var row commandRow
		if err := rows.Scan(&row.ID, &row.CaseNumber, &row.JoinedSeq, &row.Body); err != nil {
			return err
		}

		effect := effects[row.ID]
		if row.CaseNumber != effect.kase {
			return db.Invalid(CodeReference, "操作 %s 属于办件 %s，而非 %s", row.ID, row.CaseNumber, effect.kase)
		}
		isJoined := effect.first != nil && row.JoinedSeq == effect.first.Seq
		if !isJoined && len(effect.entries) == 0 {
			return nil
		}

		sent, err := db.Decode[record.Command](row.Body)
		if err != nil {
			return err
		}
		effect.noteIfIrregular(sent)
		if !isJoined {
			return nil
		}
		if sent.Action == procedure.ActObject || sent.Action == procedure.ActReply {
			return nil // the applicant may read the record
		}

		isWithdrawalByStaff := sent.Action == procedure.ActWithdraw && sent.Actor.IsStaff()
		if record.IsIntervention(sent.Action) || isWithdrawalByStaff {
			interventions = append(interventions, intervention{command: sent, event: effect.first})
		}
		return copyInput(effect.first, sent)
	}

	err := db.Each(tx, copyToEvent, settleCommands, []any{db.Padded(settledValues(effects))})
	return interventions, db.Wrap(err, "settle the commands")
}

// findCommandEffects returns the effects of the commands that caused new events, by command id. They point into parts.
func findCommandEffects(parts []newEvents) map[string]*commandEffect {
	effects := map[string]*commandEffect{}
	for p, part := range parts {
		for i := range part.list {
			event := &part.list[i]
			if event.Command == "" {
				continue
			}

			effect := effects[event.Command]
			if effect == nil {
				effect = &commandEffect{kase: event.Case, part: &parts[p]}
				effects[event.Command] = effect
			}

			effect.last = event.Seq
			takesInput := !event.Actor.IsSystem() || event.Type == procedure.TaskAnswered
			if effect.first == nil && takesInput && !precedesLifting(*event) {
				effect.first = event
			}

			switch event.Type {
			case procedure.CaseStarted, procedure.TaskAnswered, procedure.CaseCorrected:
				effect.entries = append(effect.entries, event)
			}
		}
	}
	return effects
}

// precedesLifting reports whether e is a new deadline after a suspension. The operator's reason belongs to the end of
// the suspension, which is recorded after it.
func precedesLifting(e procedure.Event) bool {
	return e.Type == procedure.ClockRedated &&
		procedure.PayloadOf[procedure.Clocked](e).Ground == procedure.GroundSuspension
}

// settledValues returns the VALUES of settleCommands: each command's id, its last event, and its first event or 0. The
// numbers are texts, because PostgreSQL gives untyped parameters of VALUES that type.
func settledValues(effects map[string]*commandEffect) db.Tuples {
	values := make(db.Tuples, 0, len(effects))
	for id, effect := range effects {
		var first int64
		if effect.first != nil {
			first = effect.first.Seq
		}
		values = append(values, []any{id, strconv.FormatInt(effect.last, 10), strconv.FormatInt(first, 10)})
	}
	return values
}

// settleCommands marks commands as done and returns them. Both databases call the columns of VALUES column1,
// column2 and so on.
const settleCommands = `UPDATE commands SET state = 'done', refusal = '', code = '', reason = '', kept = '',
	seq = CAST(v.column2 AS BIGINT), joined_seq = CASE WHEN joined_seq = 0 THEN CAST(v.column3 AS BIGINT) ELSE joined_seq END
	FROM (VALUES ?) v WHERE id = v.column1
	RETURNING id, case_number, joined_seq, body`
