package keys

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strconv"
	"strings"

	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/config"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/app/maintenance/repair"
	"gongzhi/internal/engine"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
	"gongzhi/workflows/recovery"
)

// histories reads the workflows of one namespace.
type histories interface {
	Unfinished(ctx context.Context) ([]string, error)
	EachPayload(ctx context.Context, id string, f func(*commonpb.Payload)) (known bool, _ error)
}

// retirePayloadKeys retires the former payload keys that no unfinished workflow needs. A workflow history cannot be
// re-encrypted, so it first rebuilds the open cases that use a former key, which gives them a new history.
func (r *retirement) retirePayloadKeys(ctx context.Context) error {
	needs := map[int][]keyNeed{}
	mark := func(at int) string { return keyring.Retired + r.kept[at] }
	if len(r.former) == 0 {
		return r.retireUnneeded(ctx, needs, mark)
	}
	if r.cfg.TemporalAddress == "" {
		return errors.New(
			"须连接流程引擎以查询仍在使用旧密钥的办件。单机请先启动 gongzhi up，集群请设置 GONGZHI_TEMPORAL_ADDRESS",
		)
	}

	err := r.open(ctx, r.cfg, func(m repair.Repairer) error { return r.rebuildAndFindPayloadNeeds(ctx, m, needs) })
	if err != nil {
		return err
	}
	r.printf("流程引擎里的历史不能重新加密。停用以后，已办结的办件和重建以前的历史，在 Temporal 的控制台里读不出用旧密钥加密的部分；本系统的办理记录不受影响。")
	return r.retireUnneeded(ctx, needs, mark)
}

// rebuildAndFindPayloadNeeds rebuilds the cases that need a former key, and adds to needs the work in the
// engine that still does.
func (r *retirement) rebuildAndFindPayloadNeeds(ctx context.Context, m repair.Repairer, needs map[int][]keyNeed) error {
	if _, err := binding.Check(ctx, r.cfg, m.Store, m.Inspector); err != nil {
		return err
	}
	if err := r.addCaseNeeds(ctx, m, needs); err != nil {
		return err
	}

	outcomes, err := r.rebuildCases(ctx, m, needs)
	if err != nil {
		return err
	}

	if !r.dry && len(outcomes) > 0 { // the histories decide: a program may still write with a former key
		clear(needs)
		if err := r.addCaseNeeds(ctx, m, needs); err != nil {
			return err
		}
	}

	r.applyOutcomes(needs, outcomes)
	namespace := config.SweepsNamespace(r.cfg.TemporalNamespace)
	sweeps, err := r.cfg.Dial(namespace, slog.New(slog.DiscardHandler), nil)
	if err != nil {
		return err
	}
	defer sweeps.Close()

	return r.addWorkflowNeeds(ctx, engine.NewInspector(sweeps, namespace), nil, needs)
}

// addCaseNeeds calls addWorkflowNeeds with the workflow ids of the database's open cases.
func (r *retirement) addCaseNeeds(ctx context.Context, h histories, needs map[int][]keyNeed) error {
	var recorded []string
	err := r.store.EachOpenCase(ctx, func(o record.Opened) {
		recorded = append(recorded, procedure.WorkflowID(o.Case))
	})
	if err != nil {
		return err
	}
	return r.addWorkflowNeeds(ctx, h, recorded, needs)
}

// rebuildCases writes an audit entry and rebuilds the cases in needs whose histories use a former key; a dry run only
// tests that. The result maps each case number to the reason why the case cannot be rebuilt, or to nil.
func (r *retirement) rebuildCases(
	ctx context.Context, m repair.Repairer, needs map[int][]keyNeed,
) (map[string]*procedure.Error, error) {
	var numbers []string
	for _, list := range needs {
		for _, n := range list {
			if n.why == inHistory {
				numbers = append(numbers, n.name)
			}
		}
	}

	numbers = slices.Compact(slices.Sorted(slices.Values(numbers)))
	if len(numbers) == 0 {
		return nil, nil
	}

	if !r.dry {
		change := record.AuditChange{Name: "要重建的办件", After: strconv.Itoa(len(numbers))}
		if err := r.writeAudit(ctx, "为停用旧密钥按记录重建在办的办件", keyring.PayloadSetting, change); err != nil {
			return nil, err
		}
	}

	outcomes := map[string]*procedure.Error{}
	rebuilt := 0
	for i, number := range numbers {
		r.printProgressThrottled("按记录重建", i, len(numbers))
		err := r.rebuildCase(ctx, m, number)
		outcomes[number] = procedure.AsError(err)
		if err == nil {
			rebuilt++
		} else if outcomes[number] == nil {
			return nil, err
		}
	}

	did := "已按记录重建"
	if r.dry {
		did = "可以按记录重建"
	}
	r.printf("有 %d 件在办的办件用着旧密钥，其中 %d 件%s，待办和期限不变。", len(numbers), rebuilt, did)
	return outcomes, nil
}

// rebuildCase rebuilds a case's workflow from its event log. In a dry run it only tests whether that is possible.
func (r *retirement) rebuildCase(ctx context.Context, m repair.Repairer, number string) error {
	drift, err := m.Examine(ctx, number)
	switch {
	case err != nil:
		return err
	case drift == record.Unrecorded:
		return procedure.Errorf(procedure.Conflict, recovery.CodeUnrecoverable, "记录里还没有这件办件")
	case r.dry:
		return m.TryRebuild(ctx, number)
	}
	return m.Rebuild(ctx, number, drift, repair.RebuildRequest(ctx))
}

// applyOutcomes updates needs with the results of rebuildCases: it notes why each remaining case still needs its key.
// In a dry run it removes the cases that can be rebuilt.
func (r *retirement) applyOutcomes(needs map[int][]keyNeed, outcomes map[string]*procedure.Error) {
	for at, list := range needs {
		var left []keyNeed
		for _, n := range list {
			switch why, tried := outcomes[n.name]; {
			case why != nil:
				n.why += "，又不能重建：" + why.Message
			case tried && r.dry:
				continue
			case tried:
				n.why = "重建以后又写入了用它加密的内容。请确认所有程序都已用「新,旧」重启"
			}
			left = append(left, n)
		}
		needs[at] = left
	}
}

const inHistory = "引擎里的历史有用它加密的内容"

// addWorkflowNeeds adds to needs each unfinished workflow whose history has a payload encrypted with a former key. It
// also examines the workflow ids in recorded, which are the database's open cases. If the engine lacks one of those, it
// counts as needing every former key.
func (r *retirement) addWorkflowNeeds(
	ctx context.Context, h histories, recorded []string, needs map[int][]keyNeed,
) error {
	places := map[string]int{}
	for key := range strings.SplitSeq(r.cfg.PayloadKey, ",") {
		s, err := codec.NewSealer(key)
		if err != nil {
			return err
		}
		if at := slices.Index(r.kept, keyring.Fingerprint(key)); slices.Contains(r.former, at) {
			places[s.ID] = at
		}
	}

	ids, err := h.Unfinished(ctx)
	if err != nil {
		return err
	}

	ids = slices.Compact(slices.Sorted(slices.Values(append(ids, recorded...))))
	for i, id := range ids {
		r.printProgressThrottled("已查看", i, len(ids))
		why := map[int]string{}
		known, err := h.EachPayload(ctx, id, func(p *commonpb.Payload) {
			if at, former := places[string(p.GetMetadata()["key"])]; former && codec.IsEncrypted(p) {
				why[at] = inHistory
			}
		})
		if err != nil {
			return err
		}

		if !known && slices.Contains(recorded, id) {
			for at := range maps.Values(places) {
				why[at] = "记录里在办，引擎里却没有，无法判断。请先执行 recover"
			}
		}

		name, isCase := strings.CutPrefix(id, procedure.WorkflowID(""))
		if !isCase {
			name = "后台任务 " + id
		}
		for at, text := range why {
			needs[at] = append(needs[at], keyNeed{name, text})
		}
	}

	return nil
}
