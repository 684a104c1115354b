package hook

import (
	"context"
	"encoding/json"
	"time"

	"gongzhi/internal/procedure"
)

// The hooks of an Intake, which validate and convert a procedure's form, take raw JSON. These adapters let a procedure
// write them against its own Go types.

// CheckParsed returns an Intake.Check that decodes the form with parse, and passes it to check.
func CheckParsed[F any](
	parse func([]byte) (F, error), check func(context.Context, F, procedure.Filer, time.Time) (Check, error),
) CheckFunc {
	return func(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (Check, error) {
		form, err := parse(raw)
		if err != nil {
			return Check{}, err
		}
		return check(ctx, form, who, now)
	}
}

// FileParsed returns an Intake.File that decodes the form with parse, and passes it to file.
func FileParsed[F any](
	parse func([]byte) (F, error),
	file func(context.Context, F, procedure.Filer, time.Time) (procedure.Filing, string, error),
) FileFunc {
	return func(ctx context.Context, raw []byte, who procedure.Filer, now time.Time) (procedure.Filing, string, error) {
		form, err := parse(raw)
		if err != nil {
			return procedure.Filing{}, "", err
		}
		return file(ctx, form, who, now)
	}
}

// AnnounceParsed returns an Intake.Announce that decodes the facts, and passes them to announce.
func AnnounceParsed[F any](
	announce func(facts F, stage string, answer procedure.Answer, on NoticeInputs) []procedure.Posted,
) AnnounceFunc {
	return func(raw []byte, stage string, answer procedure.Answer, on NoticeInputs) ([]procedure.Posted, error) {
		var facts F
		if err := json.Unmarshal(raw, &facts); err != nil {
			return nil, err
		}
		return announce(facts, stage, answer, on), nil
	}
}

// DraftParsed returns an Intake.DraftNotice that decodes the facts, and passes them to draft.
func DraftParsed[F any](
	draft func(facts F, notice procedure.Posted) procedure.Posted,
) func([]byte, procedure.Posted) (procedure.Posted, error) {
	return func(raw []byte, notice procedure.Posted) (procedure.Posted, error) {
		var facts F
		if err := json.Unmarshal(raw, &facts); err != nil {
			return procedure.Posted{}, err
		}
		return draft(facts, notice), nil
	}
}

// The types of Intake.Check, Intake.File and Intake.Announce.
type (
	CheckFunc = func(ctx context.Context, form []byte, who procedure.Filer, now time.Time) (Check, error)
	FileFunc  = func(
		ctx context.Context, form []byte, who procedure.Filer, now time.Time,
	) (procedure.Filing, string, error)
	AnnounceFunc = func(
		facts []byte, stage string, answer procedure.Answer, on NoticeInputs,
	) ([]procedure.Posted, error)
)
