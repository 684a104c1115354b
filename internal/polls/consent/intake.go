package consent

import (
	"context"
	"time"

	"gongzhi/calendar"
	"gongzhi/internal/polls"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/blocks"
	"gongzhi/internal/procedure/hook"
	"gongzhi/internal/procedure/schedule"
)

// This file is the entry point through which the server validates the form of a proposed vote and starts a case from
// it. The scheme is the plan that is voted on.

type intake struct{ polls.Reads }

// Intake returns the functions that validate and file proposed votes.
func Intake(r polls.Reads) hook.Intake {
	i := intake{r}
	return hook.Intake{
		Check:            hook.CheckParsed(Parse, i.Check),
		File:             hook.FileParsed(Parse, i.File),
		Defaults:         dependentDefaults,
		ReadFormerNotice: i.ReadFormerNotice,
		Corrections:      corrections(),
		MarkNotices:      markNotices,
		DraftNotice:      hook.DraftParsed(Facts.draftNotice),
		WriteNotice:      writeNotice,
		Matter:           describeMatter,
		Brief:            i.brief,
		BriefEndsAt:      procedure.Executing,
		WarnsOnly: hook.WarnedStages{
			codeOrdinary:            {Advice.Name},
			codeCoolOff:             {Advice.Name},
			codeProposer:            {Advice.Name},
			polls.CodeNoOffice:      nil,
			hook.CodeOpinionMissing: {Witnessing.Name, Settle.Name, Conditions.Name, Ruling.Name},
		},
		ApprovalForm: approvalFormFields,
		NameChoices:  nameChoices,
	}
}

// writeNotice returns what officials have written for a notice: the ground of a decision, or an enclosure and
// the organiser's office.
func writeNotice(notice procedure.Posted, form []byte, before []procedure.Event) (procedure.Content, error) {
	var content procedure.Content
	var err error
	switch notice.What {
	case polls.RulingNotice:
		return writeRulingGround(notice, before)
	case NoticeFrozen:
		content, err = writeFreezingGround(before)
	default:
		content, err = writeEnclosure(notice, form, before)
	}
	if err != nil {
		return content, err
	}

	office, err := polls.ReadOffice(form)
	content.Body = blocks.Join(content.Body, office.NoticeRows())
	return content, err
}

// Check validates a proposed vote and plans its timetable.
func (i intake) Check(ctx context.Context, form Form, who procedure.Filer, now time.Time) (hook.Check, error) {
	pack, cal, err := procedure.LoadLaw(ctx, i, who, PackID)
	if err != nil {
		return hook.Check{}, err
	}

	figures := pack.Values()
	failed, err := i.loadFailedVotes(ctx, who.Actor.Unit, cal, figures)
	if err != nil {
		return hook.Check{}, err
	}

	against := Context{
		Today:  calendar.DateOf(now),
		Failed: failed,
		Either: figures[PetitionEither] == 1,
		Local:  pack.LocalConsentRules(),
	}
	check := hook.Check{Findings: Check(form, against), Proposed: form.propose()}
	check.Findings = append(check.Findings, form.warnOfLowerMajority()...)
	if who.Actor.Role == procedure.OwnersCommittee && form.Estate != "" {
		check.Findings = append(check.Findings, describeHost(form)...)
	}
	if who.Case == "" {
		if err := polls.CheckOffice(ctx, i, Kind, who, form.Office, &check); err != nil {
			return check, err
		}
	}

	isOwnAdvice, err := i.isOwnAdvice(ctx, form, who, now)
	if err != nil {
		return check, err
	}
	if isOwnAdvice && who.Case == "" {
		check.Findings = append(check.Findings, polls.DescribeOwnStep(Advice)...)
	}

	t := schedule.Timetable{Seats: i, Calendar: cal, Who: who, Figures: figures, Sources: pack.Local}
	check.Plan, err = planVote(ctx, t, form, now, isOwnAdvice)
	return check, err
}

// describeHost tells an owners' committee how its notices will be signed, since the name is derived from
// that of the estate.
func describeHost(f Form) (out procedure.Findings) {
	name := f.HostName("", procedure.OwnersCommittee)
	if name == ownersCommittee {
		out.Warn("consent.host", "host", "无法确定业主委员会所属的小区。请补全小区名称，或填写公告落款。")
	} else {
		out.Fine("consent.host", "host", "公告和表决通知信的落款为「%s」。", name)
	}
	return out
}

// File returns the filing and the title of a vote.
func (i intake) File(
	ctx context.Context, form Form, who procedure.Filer, now time.Time,
) (procedure.Filing, string, error) {
	pack, err := who.Load(PackID)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts, err := form.Facts(who.Actor, pack.Values()[ProxiesPerAgent], pack.LocalConsentRules()...)
	if err != nil {
		return procedure.Filing{}, "", err
	}
	names, err := i.UnitNames(ctx, who.Actor.Unit)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts.Host = form.HostName(names[0], who.Actor.Role)
	facts.ProposerName, err = i.loadProposerName(ctx, form, who, names[0], now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts.FilerIsSecretary, err = i.isOwnAdvice(ctx, form, who, now)
	if err != nil {
		return procedure.Filing{}, "", err
	}

	facts.CountsReceivedPaper = true
	if form.Platform == "" {
		facts.EntryDays = int(pack.Values()[CountingPeriod])
	}
	filing, err := Procedure().File(who, facts)
	return filing, facts.Title, err
}

// loadProposerName returns the name of the body that proposes a vote. It is empty for a group of people.
func (i intake) loadProposerName(
	ctx context.Context, form Form, who procedure.Filer, community string, now time.Time,
) (string, error) {
	switch {
	case form.Proposer == ByCommittee:
		return form.committeeName(who.Actor.Role), nil
	case form.Proposer == ByResidents:
		return community + residentsCommittee, nil
	case form.Proposer == ByStreet:
		above, err := i.Holders(ctx, procedure.HolderQuery{
			District:    who.District,
			Communities: []string{who.Actor.Unit},
			Seat:        street,
			Day:         calendar.DateOf(now).String(),
		})
		if err != nil || len(above) == 0 {
			return "", err
		}
		return governmentOf(above[0].UnitName), nil
	}
	return "", nil
}
