package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/notify"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/store/db"
	"gongzhi/internal/store/projection"
	"gongzhi/internal/store/unittable"
	"gongzhi/internal/store/visibility"
)

// This file reports interventions: an operator's irreversible actions on a case, which are ending it and sending it
// back to an earlier stage. Each is written to the audit log and reported to the supervisors.

// intervention is a command for which record.IsIntervention holds, or an official's withdrawal, and the event with
// which it has taken effect. A withdrawal is reported only if the case is a complaint, which may concern the official
// who has entered it.
type intervention struct {
	command record.Command
	event   *procedure.Event
}

// AppendAbandonment appends the events with which an operator ends a case without its workflow, and reports the last of
// them like any other termination. As with Append, a retry is harmless.
func (s *Store) AppendAbandonment(
	ctx context.Context, number string, list []procedure.Event, by record.RepairRequest,
) error {
	list, err := prepareEvents(number, list)
	if err != nil {
		return err
	}

	command := record.Command{
		Command:      procedure.Command{ID: by.ID, Action: procedure.ActTerminate},
		Opinion:      by.Reason,
		SecondPerson: by.SecondPerson,
	}
	// The case must end, even without the messages that need an event or a key that cannot be read.
	return s.db.SerialScript(damage.WithNotes(ctx), func(script *db.Script) error {
		chains, err := s.lockChains(script.TX, []string{number})
		if err != nil {
			return err
		}
		added, err := skipStoredEvents(script.TX, chains[number], slices.Clone(list))
		if err != nil || len(added) == 0 {
			return err
		}
		if err := s.writeEvents(script, []newEvents{{chain: chains[number], list: added}}); err != nil {
			return err
		}
		return s.reportInterventions(script, []intervention{{command: command, event: &added[len(added)-1]}})
	})
}

// reportInterventions tells the supervisors of each intervention, and writes it to the audit log. It runs in the
// transaction that stores the events, so it does not matter which route has sent the command. It locks the audit
// log, so call it last.
func (s *Store) reportInterventions(script *db.Script, list []intervention) error {
	if len(list) == 0 {
		return nil
	}
	if err := script.Run(); err != nil {
		return err
	}
	for _, i := range list {
		if err := s.reportIntervention(script.TX, i); err != nil {
			return fmt.Errorf("report the command %s: %w", i.command.ID, err)
		}
	}
	return nil
}

func (s *Store) reportIntervention(tx *gorm.DB, i intervention) error {
	if i.command.Action == procedure.ActWithdraw {
		if isReported, err := isComplaint(tx, i.event.Case); err != nil || !isReported {
			return err
		}
	}

	docs, err := readCaseDocs(tx, []string{i.event.Case})
	if err != nil {
		return err
	}
	kase, by := docs[0].Case, i.event.Actor
	p, err := s.reads.ProcedureOfCase(tx, docs[0])
	if err != nil {
		return err
	}

	if p != nil {
		kase.KindName = p.Name
	}
	units, err := unittable.ByCode(db.Fresh(tx), []string{kase.Unit, by.Unit})
	if err != nil {
		return err
	}

	entry := record.AuditEntry{
		At:    i.event.At,
		By:    by,
		Post:  units[by.Unit].Name + "·" + by.Role.Title(),
		Kind:  record.AuditIntervention,
		What:  i.title(),
		Thing: kase.Number,
		Name:  notify.TitleOf(kase),
		Area:  cmp.Or(units[kase.Unit].Path, units[by.Unit].Path),
		Changes: []record.AuditChange{
			{Name: "理由", After: i.command.Opinion},
			{Name: "复核人", After: cmp.Or(i.command.SecondPerson, "没有经过复核")},
		},
	}

	supervisors, err := OfficersOver(tx, entry.Area, entry.At, procedure.Supervision)
	if err == nil && len(supervisors) == 0 {
		supervisors, err = OfficersOver(tx, entry.Area, entry.At, procedure.Auditor)
	}
	if err != nil {
		return err
	}

	for _, to := range supervisors {
		if err := EnqueueInTx(tx, i.message(kase, to)); err != nil {
			return err
		}
	}

	return AppendAuditEntry(tx, entry)
}

// isComplaint reports whether a case complains about a community: see procedure.Filing.KeptFrom.
func isComplaint(tx *gorm.DB, number string) (bool, error) {
	var rows int64
	err := db.Fresh(tx).Table(projection.HoldersTable).
		Where("case_number = ? AND unit = '' AND role LIKE ?", number, visibility.HiddenFromRole("%")).
		Count(&rows).Error
	return rows > 0, err
}

func (i intervention) title() string {
	switch i.command.Action {
	case procedure.ActTerminate:
		return "终止办件"
	case procedure.ActWithdraw:
		return "撤销投诉"
	}
	return i.command.Action.Title()
}

// message returns the news for a supervisor. It leaves out the reason, because opinions must not leave the platform.
func (i intervention) message(kase record.Case, to procedure.Holder) notify.Message {
	review := "未经他人复核"
	if i.command.SecondPerson != "" {
		review = "已经" + i.command.SecondPerson + "复核"
	}
	deed := "运行监控人员" + i.event.Actor.Name + "执行了「" + i.title() + "」，" + review
	if i.command.Action == procedure.ActWithdraw {
		deed = i.event.Actor.Name + "撤销了本办件（代居民登记的投诉）"
	}

	return notify.Message{
		Source:    "intervention." + i.command.ID,
		Kind:      notify.Update,
		To:        to,
		At:        i.event.At,
		Case:      kase.Number,
		Seq:       i.event.Seq,
		Title:     notify.TitleOf(kase),
		Procedure: kase.Kind,
		Subject:   cmp.Or(kase.UnitName, "本区"),
		Remark:    deed + "。理由见办理记录",
	}
}
