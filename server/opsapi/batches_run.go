package opsapi

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"gongzhi/calendar"
	"gongzhi/internal/access"
	"gongzhi/internal/cases"
	"gongzhi/internal/ops"
	"gongzhi/internal/platform/idempotency"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/server/rest"
)

// prepareAction validates an order for one case exactly as applying it would. Nothing is stored.
func (s *Service) prepareAction(
	ctx context.Context, order RemedyOrder, action procedure.Action, a ops.Affected,
) (cases.Prepared, error) {
	onTask, onWhole, err := order.asAction(action, a)
	switch {
	case err != nil:
		return cases.Prepared{}, err
	case onTask == nil:
		return s.Cases.PrepareOnCase(ctx, a.Number, *onWhole)
	}
	return s.Cases.PrepareOnTask(ctx, a.Task, *onTask)
}

// planEngineRepair describes what a repair of a case's workflow or messages would do. It refuses a repair that is not
// needed or allowed.
func (s *Service) planEngineRepair(ctx context.Context, remedy ops.Remedy, number string) (plan string, err error) {
	plan = remedy.Label() + "。"
	if remedy == ops.Reconcile { // it can be done at any time, also where the case has no row any more
		return "根据办理记录校正数据，办件不会因此结束。", nil
	}

	if remedy == ops.Abandon {
		if err := s.requireImpartial(ctx, number); err != nil {
			return "", err
		}
		return "无法根据办理记录重建。办件立即终止，不可恢复；进行中的表决作废。", s.Inspector.MayAbandon(ctx, number)
	}

	if _, err := s.Access.VisibleCase(ctx, number); err != nil {
		return "", err
	}
	if remedy != ops.Redeliver {
		return plan, s.requireRepairable(ctx, remedy, number)
	}

	failed, err := s.listFailedDeliveries(ctx, number)
	return fmt.Sprintf("%s：未送达的通知 %d 条。", remedy.Label(), len(failed)), err
}

// requireRepairable refuses ops.Rewind unless the case's workflow is failing, and any other remedy unless an
// activity is pending.
func (s *Service) requireRepairable(ctx context.Context, remedy ops.Remedy, number string) error {
	in, known, err := s.Inspector.Inside(ctx, number)
	switch {
	case err != nil:
		return err
	case remedy == ops.Rewind && (!known || in.Attempt == 0):
		return procedure.Conflictf("machine.sound", "本办件未发生程序错误，无需重试。")
	case remedy != ops.Rewind && (!known || len(in.Pending) == 0):
		return procedure.Conflictf("machine.idle", "引擎中未找到本办件正在重试的操作，办件可能已恢复。")
	}
	return nil
}

// dryRunConcurrency is how many cases a dry run checks in parallel, because the caller waits for the response.
const dryRunConcurrency = 4

// dryRunAll dry-runs an order on each case, and returns the batch items, each planned or skipped.
func (s *Service) dryRunAll(ctx context.Context, order RemedyOrder, affected []ops.Affected) ([]ops.BatchItem, error) {
	items, acts := make([]ops.BatchItem, len(affected)), make([]cases.Prepared, len(affected))
	now := s.Clock.Now()
	g, ctx := errgroup.WithContext(ctx)
	g.SetLimit(dryRunConcurrency)

	for i, a := range affected {
		items[i] = ops.BatchItem{N: int64(i + 1), Number: a.Number, Title: a.Title, Task: a.Task, At: now}
		g.Go(func() (err error) {
			acts[i], err = s.dryRunItem(ctx, order, &items[i])
			return err
		})
	}

	if err := g.Wait(); err != nil {
		return nil, err
	}
	skipDoubleSignatures(items, acts)
	return items, nil
}

// skipDoubleSignatures marks as skipped all but the first transfer in each 会签 round, since the new holder may not
// sign twice. acts[i] is the prepared action of items[i].
func skipDoubleSignatures(items []ops.BatchItem, acts []cases.Prepared) {
	given := map[string]bool{}
	for i, a := range acts {
		if items[i].State != ops.ItemPlanned || a.Command.Action != procedure.ActTransfer {
			continue
		}
		round := cases.CosigningRound(*a.Task)
		if given[round] {
			items[i].State = ops.ItemSkipped
			items[i].Plan = rest.Refusal(cases.ErrSecondSeat(*a.Command.Target, a.Task.Title))
			items[i].Place = ""
		}
		given[round] = round != ""
	}
}

// dryRunItem marks item as planned or skipped, with the effect or the reason. It returns the prepared action, zero for
// an engine repair.
func (s *Service) dryRunItem(
	ctx context.Context, order RemedyOrder, item *ops.BatchItem,
) (a cases.Prepared, err error) {
	item.State = ops.ItemPlanned
	if action, onCase := order.Remedy.Action(); onCase {
		a, err = s.prepareAction(ctx, order, action, ops.Affected{Number: item.Number, Task: item.Task})
		item.Place, item.Plan = a.Place, describePlan(a, order)+s.describeNewDeadline(a)
	} else {
		item.Plan, err = s.planEngineRepair(ctx, order.Remedy, item.Number)
	}
	if why := rest.Refusal(err); why != "" {
		item.State = ops.ItemSkipped
		item.Plan = why
		item.Place = ""
		return a, nil
	}
	return a, err
}

// describePlan returns what an action would do: «催办：「形式审查」，现由区委社会工作部准入办办理。»
func describePlan(a cases.Prepared, order RemedyOrder) string {
	text := order.Remedy.Label()
	switch target := a.Command.Target; {
	case target == nil:
	case a.Command.Action == procedure.ActTransfer:
		text += "，转交 " + describeHolder(*target)
	default:
		text += "，发给 " + describeHolder(*target)
	}
	if a.Command.Days > 0 {
		text += fmt.Sprintf(" %d 天", a.Command.Days)
	}
	if a.Task != nil {
		text += "：「" + a.Task.Title + "」，现由" + describeHolder(a.Task.Holder) + "办理"
	}
	return text + "。"
}

// describeNewDeadline returns a sentence on the time that a transfer gives the new holder, or "" if it gives none.
func (s *Service) describeNewDeadline(a cases.Prepared) string {
	t := a.Task
	if t == nil || a.Command.Action != procedure.ActTransfer || t.Paused || t.Optional {
		return ""
	}
	if t.Due == nil {
		if t.Transferred != nil && a.Command.Actor.Role != procedure.Operator {
			return ""
		}
		return "预计日期自今日起重新计算。"
	}

	stage, _ := s.Cases.ProcedureOfTask(*t).Stage(t.Stage)
	isShort := !t.Due.After(calendar.DateOf(s.Clock.Now()).End())
	isInDays := t.Due.Equal(calendar.DateOf(*t.Due).Start())
	if isShort && isInDays && stage.Silence == procedure.Duty && stage.HasReminders() {
		return "接收人的期限为下一个工作日，紧急办件和交回原办理人的除外。"
	}
	return ""
}

// describeHolder returns a person, or a unit with its post. It does not repeat the unit's name.
func describeHolder(h procedure.Holder) string {
	if h.User != "" || h.RoleName == "" || h.RoleName == h.UnitName {
		return h.Title()
	}
	return h.UnitName + "（" + strings.TrimPrefix(h.RoleName, h.UnitName) + "）"
}

// itemRetryDelay is how long a batch waits after a case that did not respond.
const itemRetryDelay = 15 * time.Second

// RunItems applies a batch's repair to its next cases, at most n. It ends the batch when no item is left, and stops it
// if its runner has lost the post. It calls the heartbeat function beat before each case and returns when that is
// false, because another worker takes over. more reports that items remain; after is the delay before the next call.
func (s *Service) RunItems(
	ctx context.Context, id string, n int, beat func() bool,
) (more bool, after time.Duration, err error) {
	for range n {
		if !beat() {
			return true, 0, nil
		}

		b, err := s.Batches.Batch(ctx, "", id)
		if err != nil || b.State != ops.BatchRunning {
			return false, 0, err
		}
		item, found, err := s.Batches.NextItem(ctx, id)
		if err != nil {
			return false, 0, err
		}
		if !found {
			return false, 0, s.endBatch(ctx, id, ops.BatchAct{What: ops.BatchEnd, Text: "全部办件均已有处置结果。"})
		}

		acting, why, err := s.runnerContext(ctx, b, item)
		if err != nil {
			return false, 0, err
		}
		if why != "" {
			return false, 0, s.endBatch(ctx, id, ops.BatchAct{What: ops.BatchStop, Text: why})
		}

		state, text, err := s.runItem(acting, b, item)
		if err != nil {
			return false, 0, err
		}

		// The result is recorded even if the program is shutting down.
		if err := s.Batches.SettleItem(context.WithoutCancel(ctx), id, item.N, state, text, s.Clock.Now()); err != nil {
			return false, 0, err
		}
		if state == ops.ItemSent {
			return true, itemRetryDelay, nil
		}
	}
	return true, 0, nil
}

// endBatch ends or stops a batch in the system's name. A refusal is ignored: a user may have stopped the batch
// at the same moment.
func (s *Service) endBatch(ctx context.Context, id string, a ops.BatchAct) error {
	a.At = s.Clock.Now()
	_, err := s.Batches.ActOnBatch(ctx, "", id, a)
	if rest.Refusal(err) != "" {
		return nil
	}
	return err
}

// runnerContext returns a context with item's idempotency key and the current rights of the user who runs b. If that
// user no longer holds the operator's post, why is the message with which to stop the batch.
func (s *Service) runnerContext(
	ctx context.Context, b ops.Batch, item ops.BatchItem,
) (_ context.Context, why string, err error) {
	who, err := s.Access.Principal(ctx, b.Runner, access.PostID(b.Post))
	if err != nil && rest.Refusal(err) == "" {
		return ctx, "", err
	}
	if who == nil || !slices.Contains(access.Operators, who.Active.Role) {
		return ctx, "执行人" + b.RunnerName + "已不在原岗位，请其他人员继续执行。", nil
	}
	return access.NewContext(rest.WithCall(ctx, idempotency.Call{
		User: b.Runner,
		Key:  itemIdempotencyKey(b.ID, item),
	}), who.InActivePost()), "", nil
}

func itemIdempotencyKey(batch string, item ops.BatchItem) string {
	return idempotency.SubKey(batch, item.Number+"\n"+item.Task)
}

// runItem applies a batch's repair to one case, and returns the item's new state and result text. A refusal is such a
// result; an error means that the item must be tried again.
func (s *Service) runItem(ctx context.Context, b ops.Batch, item ops.BatchItem) (ops.ItemState, string, error) {
	var order RemedyOrder
	if err := json.Unmarshal(b.Order, &order); err != nil {
		return ops.ItemFailed, "本批次的内容无法读取。", nil
	}
	if err := s.requireImpartialConfirmer(ctx, b, item.Number); err != nil {
		return s.itemOutcome(ctx, order, item, err)
	}

	if b.Confirmer != "" {
		order = order.confirmedBy(b.ConfirmerName)
	}
	action, onCase := order.Remedy.Action()
	if !onCase {
		return s.itemOutcome(ctx, order, item, s.repairItem(ctx, order, item))
	}

	stored, err := s.loadOrStoreItemCommand(ctx, order, action, item)
	if err != nil {
		return s.itemOutcome(ctx, order, item, err)
	}
	err = s.Cases.SendAndSettle(ctx, *stored)
	if errors.Is(err, cases.ErrUnconfirmed) {
		return ops.ItemSent, "已提交，尚未返回结果，系统将继续查询。", nil
	}
	if err != nil && procedure.AsError(err) == nil {
		return "", "", err
	}

	return s.itemOutcome(ctx, order, item, err)
}

// repairItem checks that an item's case still needs a technical repair, and applies it.
func (s *Service) repairItem(ctx context.Context, order RemedyOrder, item ops.BatchItem) error {
	if _, err := s.planEngineRepair(ctx, order.Remedy, item.Number); err != nil {
		return err
	}
	return s.repairInEngine(ctx, order, item.Number)
}

// loadOrStoreItemCommand returns an item's stored command, whatever has happened to the case since. If there is none,
// it validates and stores a new one like a user's request. It refuses an item without a task if its case has moved on
// since the dry run.
func (s *Service) loadOrStoreItemCommand(
	ctx context.Context, order RemedyOrder, action procedure.Action, item ops.BatchItem,
) (*record.Command, error) {
	key := rest.CallOf(ctx).Key
	old, err := s.Reader.Command(ctx, key)
	if procedure.AsError(err) == nil {
		return &old, err
	}

	a, err := s.prepareAction(ctx, order, action, ops.Affected{Number: item.Number, Task: item.Task})
	if err != nil {
		return nil, err
	}
	if item.Task == "" && a.Place != item.Place {
		return nil, procedure.Conflictf("batch.moved", "本办件在选定后已有新进展，未予处置。")
	}

	a.Command.Head = a.Case.Seq
	command := record.Command{
		Command:      a.Command,
		Opinion:      strings.TrimSpace(a.Input.Opinion),
		SecondPerson: order.secondPerson,
	}
	return s.Cases.Store(ctx, idempotency.ForKey(key), command)
}

// itemOutcome returns an item's state and text for err: done for nil, skipped for a refusal, otherwise failed, which it
// logs. It returns an error only if ctx has ended.
func (s *Service) itemOutcome(
	ctx context.Context, order RemedyOrder, item ops.BatchItem, err error,
) (ops.ItemState, string, error) {
	switch why := rest.Refusal(err); {
	case why != "":
		return ops.ItemSkipped, why, nil
	case ctx.Err() != nil:
		return "", "", ctx.Err()
	case err != nil:
		s.Logger.ErrorContext(ctx, "a case of a batch failed", "remedy", order.Remedy, "case", item.Number,
			"error", err)
		return ops.ItemFailed, "系统出错，处置失败。请稍后单独处置或联系运维人员。", nil
	}
	return ops.ItemDone, "已" + order.Remedy.Label() + "。", nil
}
