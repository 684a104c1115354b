package app

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"

	commonpb "go.temporal.io/api/common/v1"

	"gongzhi/internal/engine"
	"gongzhi/procedure"
)

// histories reads the workflows of one namespace.
type histories interface {
	Unfinished(ctx context.Context) ([]string, error)
	EachPayload(ctx context.Context, id string, f func(*commonpb.Payload)) (known bool, _ error)
}

// payloadKeys retires keys of payloads. The database holds nothing under them, and a history cannot be rewritten: a key is needed until the
// workflows that have it in theirs are over.
func (r *retirement) payloadKeys(ctx context.Context) (err error) {
	needs := map[int][]keyNeed{}
	mark := func(at int) string { return retired + r.kept[at] }
	if len(r.former) == 0 {
		return r.finish(ctx, needs, mark)
	}
	if r.cfg.TemporalAddress == "" {
		return errors.New("要问流程引擎才知道哪些办件还在用旧密钥。单机请先启动 gongzhi up，集群请设置 GONGZHI_TEMPORAL_ADDRESS")
	}
	cases, err := r.store.KeyedCases(ctx)
	if err != nil {
		return err
	}
	var recorded []string
	for _, c := range cases {
		if c.Kind != "" {
			recorded = append(recorded, procedure.WorkflowID(c.Number))
		}
	}
	a := &App{log: slog.New(slog.DiscardHandler)}
	defer func() { err = errors.Join(err, a.Close()) }()
	for _, namespace := range []string{r.cfg.TemporalNamespace, SweepsNamespace(r.cfg.TemporalNamespace)} {
		c, err := a.dial(r.cfg, namespace)
		if err != nil {
			return err
		}
		if err := r.payloadNeeds(ctx, engine.NewInspector(c, namespace), recorded, needs); err != nil {
			return err
		}
		recorded = nil
	}
	r.say("流程引擎里的历史不能重新加密。停用以后，已办结的办件在 Temporal 的控制台里读不出用旧密钥加密的部分；本系统的办理记录不受影响。")
	return r.finish(ctx, needs, mark)
}

// payloadNeeds adds the unfinished workflows whose history has a former key. The record's open cases are read whether or not the engine lists
// them, and one that it lacks keeps every key: this may be the wrong engine.
func (r *retirement) payloadNeeds(ctx context.Context, h histories, recorded []string, needs map[int][]keyNeed) error {
	places := map[string]int{}
	for key := range strings.SplitSeq(r.cfg.PayloadKey, ",") {
		s, err := newSealer(key)
		if err != nil {
			return err
		}
		if at := slices.Index(r.kept, fingerprint(key)); slices.Contains(r.former, at) {
			places[s.id] = at
		}
	}
	ids, err := h.Unfinished(ctx)
	if err != nil {
		return err
	}
	ids = slices.Compact(slices.Sorted(slices.Values(append(ids, recorded...))))
	for i, id := range ids {
		r.progress("已查看", i, len(ids))
		why := map[int]string{}
		known, err := h.EachPayload(ctx, id, func(p *commonpb.Payload) {
			if at, former := places[string(p.GetMetadata()["key"])]; former && isSealed(p) {
				why[at] = "引擎里的历史有用它加密的内容，往下办要读"
			}
		})
		if err != nil {
			return err
		}
		if !known && slices.Contains(recorded, id) {
			for at := range maps.Values(places) {
				why[at] = "记录里在办，引擎里却没有，无法判断。请核对引擎的地址"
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
