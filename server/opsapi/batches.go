package opsapi

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/internal/slicex"
	"gongzhi/server/rest"
)

// createBatch selects the cases of a batch, dry-runs the repair on each, and stores the batch as a draft.
// Nothing is applied yet.
func (s *Service) createBatch(ctx context.Context, in *rest.Body[BatchOrder]) (*rest.Reply[BatchView], error) {
	order := RemedyOrder{Remedy: in.Body.Remedy, Reason: in.Body.Reason, Target: in.Body.Target, Days: in.Body.Days}
	details, err := s.validateBatch(ctx, in.Body, order)
	if err != nil {
		return nil, err
	}

	set, err := s.selectBatchCases(ctx, in.Body)
	if err != nil {
		return nil, err
	}
	raw, err := json.Marshal(order)
	if err != nil {
		return nil, fmt.Errorf("batch cannot be kept: %w", err)
	}

	who := access.From(ctx)
	b := ops.Batch{
		ID:      idempotency.SubKey(rest.CallOf(ctx).Key, "batch"),
		Remedy:  order.Remedy,
		Label:   order.Remedy.Label(),
		Details: details,
		Chosen:  set.description,
		Reason:  order.Reason,
		State:   ops.BatchDraft,
		Version: 1,
		Second:  order.Remedy.NeedsApproval(),
		By:      who.User.ID,
		ByName:  who.User.Title(),
		At:      s.Clock.Now(),
		Area:    monitoredArea(ctx),
		Order:   raw,
	}

	b.History = []ops.Entry{{At: b.At, By: b.By, ByName: b.ByName, What: ops.BatchMade, Text: order.Reason}}
	items, err := s.dryRunAll(ctx, order, set.cases)
	if err != nil {
		return nil, err
	}
	if err := s.Batches.SaveBatch(ctx, b, items); err != nil {
		return nil, err
	}

	return s.getBatch(ctx, &rest.IDPath{ID: b.ID})
}

// validateBatch refuses a bad combination of filter, repair and parameters. It returns order.Target and
// order.Days in words, or "".
func (s *Service) validateBatch(ctx context.Context, in BatchOrder, order RemedyOrder) (string, error) {
	action, _ := order.Remedy.Action()
	given := []bool{len(in.Rows) > 0, in.Cases != nil, in.Incidents != nil}
	switch {
	case slicex.Count(given, func(isGiven bool) bool { return isGiven }) != 1:
		return "", procedure.Invalidf("batch.choice", "请勾选卡点，或按办件、按卡点种类选定范围，只能选一种。")
	case in.Incidents != nil && !slices.Contains(batchableRepairs(in.Incidents.Kind), order.Remedy):
		return "", procedure.Invalidf("remedy.kind", "「%s」类卡点不支持该批量处置方式。", in.Incidents.Kind.Title())
	case in.Cases != nil && !slices.Contains(batchableRepairs(""), order.Remedy):
		return "", procedure.Invalidf("remedy.machine", "「%s」不支持按办件批量处置，请按卡点选定范围。",
			order.Remedy.Label())
	}

	o := cases.Action{
		ActionView: cases.ActionView{Action: action, Label: order.Remedy.Label(), Needs: repairInputs[order.Remedy]},
	}
	if err := cases.CheckUnusedParameters(o, cases.TaskAction{Days: order.Days}); err != nil {
		return "", err
	}
	if action == procedure.ActExtend && order.Days < 1 {
		return "", procedure.Invalidf("extend.days", "请填写延长的天数。")
	}

	target, err := s.Cases.Target(ctx, o, order.Target)
	if err != nil {
		return "", err
	}
	var parts []string
	if target != nil {
		parts = append(parts, "接收人："+describeHolder(*target))
	}
	if order.Days > 0 {
		parts = append(parts, fmt.Sprintf("%d 天，按各办件原期限的计算方式（工作日或自然日）计算", order.Days))
	}

	return strings.Join(parts, "；"), nil
}

// batchableRepairs returns the repairs allowed in a batch: those of a kind of incident or, for the empty kind, those of
// any case. Returning a case and displaying a notice again need input per case, so they are excluded.
func batchableRepairs(kind ops.Kind) []ops.Remedy {
	all := []ops.Remedy{
		ops.Urge, ops.Reassign, ops.Escalate, ops.Extend, ops.Resume, ops.Copy, ops.Suspend, ops.Continue,
		ops.Terminate,
	}
	if kind == "" {
		return all
	}
	all = append(all, ops.Retry, ops.Hold, ops.Rewind, ops.Reconcile, ops.Abandon, ops.Redeliver)
	return slices.DeleteFunc(slices.Clone(kind.Remedies()), func(c ops.Remedy) bool { return !slices.Contains(all, c) })
}

func (s *Service) listBatchRepairs(_ context.Context, in *batchRemediesInput) (*rest.Reply[[]RemedyAction], error) {
	return rest.Answer(batchOffers(batchableRepairs(in.Kind))), nil
}

// batchOffers returns repairs with the inputs that a batch asks for.
func batchOffers(remedies []ops.Remedy) []RemedyAction {
	offers := []RemedyAction{}
	for _, remedy := range remedies {
		offers = append(offers, RemedyAction{
			Remedy:  remedy,
			Label:   remedy.Label(),
			Next:    remedy.Next(),
			Second:  remedy.NeedsApproval(),
			Allowed: true,
			Needs:   repairInputs[remedy],
		})
	}
	return offers
}

// batchView returns b with flags that say whether the given user may now confirm, run, stop or resume it.
func batchView(who *access.Principal, b ops.Batch) BatchView {
	acts := who.Has(access.Operators...)
	other := !b.Second || (b.Confirmer != "" && b.Confirmer != who.User.ID)
	left := b.Counts.Planned+b.Counts.Sent > 0

	return BatchView{
		Batch: b,
		May: BatchRights{
			Confirm: b.Second &&
				b.State == ops.BatchDraft &&
				b.Confirmer == "" &&
				b.By != who.User.ID &&
				who.Has(access.Confirmers...),
			Run:    acts && b.State == ops.BatchDraft && other && left,
			Stop:   acts && b.State == ops.BatchRunning,
			Resume: acts && b.State == ops.BatchStopped && other && left,
		},
	}
}

func (s *Service) listBatches(ctx context.Context, in *rest.Paging) (*rest.Reply[record.Page[BatchView]], error) {
	page, err := s.Batches.Batches(ctx, monitoredArea(ctx), in.After, in.Limit)
	views := record.Page[BatchView]{Items: make([]BatchView, len(page.Items)), Next: page.Next}
	for i, b := range page.Items {
		views.Items[i] = batchView(access.From(ctx), b)
	}
	return rest.Answer(views), err
}

func (s *Service) getBatch(ctx context.Context, in *rest.IDPath) (*rest.Reply[BatchView], error) {
	b, err := s.Batches.Batch(ctx, monitoredArea(ctx), in.ID)
	return rest.Answer(batchView(access.From(ctx), b)), err
}

func (s *Service) listBatchItems(
	ctx context.Context, in *batchItemsInput,
) (*rest.Reply[record.Page[ops.BatchItem]], error) {
	if _, err := s.Batches.Batch(ctx, monitoredArea(ctx), in.ID); err != nil {
		return nil, err
	}
	return rest.ReplyOf(s.Batches.BatchItems(ctx, in.ID, in.State, in.After, in.Limit))
}

// confirmBatch records the second person's approval of an irreversible batch, after re-authentication.
func (s *Service) confirmBatch(ctx context.Context, in *rest.IDBody[BatchOpinion]) (*rest.Reply[BatchView], error) {
	return s.actOnBatch(ctx, in.ID, ops.BatchAct{
		What:    ops.BatchConfirm,
		Version: in.Body.Version,
		Text:    in.Body.Reason,
	})
}

func (s *Service) startDraftBatch(ctx context.Context, in *rest.IDBody[BatchDecision]) (*rest.Reply[BatchView], error) {
	return s.startBatch(ctx, in, ops.BatchRun)
}

func (s *Service) resumeBatch(ctx context.Context, in *rest.IDBody[BatchDecision]) (*rest.Reply[BatchView], error) {
	return s.startBatch(ctx, in, ops.BatchResume)
}

// stopBatch stops a running batch: the current item finishes, and no other is started until the batch is resumed.
func (s *Service) stopBatch(ctx context.Context, in *rest.IDBody[BatchDecision]) (*rest.Reply[BatchView], error) {
	return s.actOnBatch(ctx, in.ID, ops.BatchAct{What: ops.BatchStop, Version: in.Body.Version, Text: in.Body.Text})
}

// startBatch stores a batch as running and asks the engine to run it; what is ops.BatchRun or ops.BatchResume. If the
// engine is unreachable, that is only logged, and housekeeping starts the batch later.
func (s *Service) startBatch(
	ctx context.Context, in *rest.IDBody[BatchDecision], what string,
) (*rest.Reply[BatchView], error) {
	out, err := s.actOnBatch(ctx, in.ID, ops.BatchAct{What: what, Version: in.Body.Version, Text: in.Body.Text})
	if err != nil {
		return nil, err
	}
	waiting, cancel := context.WithTimeout(ctx, cases.SendBudget)
	defer cancel()
	if err := s.Starter.StartBatch(waiting, in.ID); err != nil {
		s.Logger.WarnContext(ctx, "the engine does not know of the batch yet", "batch", in.ID, "error", err)
	}
	return out, nil
}

// actOnBatch confirms, runs, resumes or stops a batch in the caller's name, as a says, if
// requireSecondForBatch allows it.
func (s *Service) actOnBatch(ctx context.Context, id string, a ops.BatchAct) (*rest.Reply[BatchView], error) {
	area := monitoredArea(ctx)
	who := access.From(ctx)
	a.By = who.User.ID
	a.ByName = who.User.Title()
	a.Post = who.Active.ID
	a.At = s.Clock.Now()
	if err := s.requireSecondForBatch(ctx, area, id, a.What); err != nil {
		return nil, err
	}
	b, err := s.Batches.ActOnBatch(ctx, area, id, a)
	return rest.Answer(batchView(who, b)), err
}

// requireSecondForBatch guards confirming, running or resuming (what) an irreversible batch: the caller must
// re-authenticate, and the confirmer must be neither its author nor its runner. It does not refuse a missing confirmer.
// Stopping and reversible batches always pass.
func (s *Service) requireSecondForBatch(ctx context.Context, area, id, what string) error {
	if what == ops.BatchStop {
		return nil
	}

	b, err := s.Batches.Batch(ctx, area, id)
	if err != nil || !b.Second {
		return err
	}
	if err := s.Auth.RequireProof(ctx); err != nil {
		return err
	}

	other := record.Act{User: b.Confirmer}
	if what == ops.BatchConfirm {
		other = record.Act{User: b.By, At: b.At}
	}
	if other.User == "" {
		return nil
	}

	return s.Access.RequireTwoPeople(ctx, access.Step{Title: b.Label}, other)
}
