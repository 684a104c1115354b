package keys

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/procedure"
	"gongzhi/internal/procedure/catalog"
	"gongzhi/internal/procedure/voting"
	"gongzhi/internal/record"
	"gongzhi/internal/store/rolls"
)

const neverRenewed = `以下内容不能重新加密，仍由旧密钥算出。旧密钥停用以后，用新密钥加密存在数据库里，专供它们使用：
  以前发起的采购和公益创投的响应文件和报价：回执上的指纹是按密文算的。
  以前发起的办件的档案签名，表决的口令、假名和检查点：已经发出和公布，公钥不变才能核验。
  流程引擎里已有的历史（另设了引擎密钥的除外）：在办的办件照常办理，新的步骤用新密钥加密。
  证件号码和评审专家姓名的摘要，动态口令的恢复码：没有原文，不能重算。
附件由程序启动以后在后台改用新密钥加密，不必等待。`

// retireBallotKeys re-encrypts the database with the current ballot key, and retires the former keys that no open case
// needs. A retired key is stored encrypted with the current one.
func (r *retirement) retireBallotKeys(ctx context.Context) error {
	keys, publics, err := keyring.ReadBallotKeys(r.cfg.Keys())
	if err != nil {
		return err
	}

	ring := keyring.BuildRing(keys, publics, r.kept)
	r.store.Unlock(ring)
	if err := r.reencryptColumns(ctx, r.store.EncryptedColumns()); err != nil {
		return err
	}

	keys, publics = keyring.WithRetired(keys, publics, r.kept)
	mark := func(at int) string {
		public, _, _ := keyring.ParseRetired(r.kept[at])
		return keyring.Retired + public + " " +
			ring.Lock(keyring.WrapPurpose).SealText(public, string(keys[slices.Index(publics, public)][:]))
	}

	for at, one := range r.kept { // before the key that wraps them is retired itself
		if public, _, is := keyring.ParseRetired(one); is && !r.dry && slices.Contains(publics, public) {
			err := r.store.SaveSetting(ctx, keyring.FingerprintSetting(keyring.BallotSetting, at), mark(at))
			if err != nil {
				return err
			}
		}
	}

	places := map[string]int{}
	for _, at := range r.former {
		places[ring.ID(keys[slices.Index(publics, r.kept[at])])] = at
	}
	needs, err := r.findBallotNeeds(ctx, places)
	if err != nil {
		return err
	}

	if len(r.former) > 0 {
		r.printf(neverRenewed)
	}
	return r.retireUnneeded(ctx, needs, mark)
}

// findBallotNeeds returns the open cases that still derive secrets from a former key, by the key's index in
// r.kept. places maps key ids to those indexes. A case in execution, which can take years, is left out: its
// poll or tender is over.
func (r *retirement) findBallotNeeds(ctx context.Context, places map[string]int) (map[int][]keyNeed, error) {
	why := map[procedure.Kind]string{"": "已经提交，还没有开始办理"}
	for _, p := range catalog.All() {
		if p.Board == voting.Polls {
			why[p.Kind] = p.Name + "，投票码和检查点的签名由它算出"
		}
		if catalog.TakesOffers(p.Kind) {
			why[p.Kind] = p.Name + "，网上递交的文件用它加密"
		}
	}

	open, err := r.store.KeyedCases(ctx)
	needs := map[int][]keyNeed{}
	for _, c := range open {
		if at, former := places[c.KeyID]; former && why[c.Kind] != "" && c.State != procedure.Executing {
			needs[at] = append(needs[at], keyNeed{c.Number, why[c.Kind]})
		}
	}

	return needs, err
}

// reencryptColumns prints how many values use a former key. Unless r.dry, it re-encrypts them, audits that, and
// schedules a database wipe.
func (r *retirement) reencryptColumns(ctx context.Context, columns []rolls.Column) error {
	var due []rolls.Column
	var titles []string
	former, all := map[string]int{}, 0
	for i, c := range columns {
		r.printProgressThrottled("清点", i, len(columns))
		t, err := c.Count(ctx, r.store.DB())
		if err != nil {
			return err
		}
		if t.Unreadable > 0 {
			r.printf("%s（%s.%s）有 %d 项用哪个密钥都打不开，保持原样：密钥已经放弃，或者内容被改动过。",
				c.Title, c.Table, c.Name, t.Unreadable)
		}
		if t.Former > 0 {
			due = append(due, c)
			titles = append(titles, c.Title)
			all = all + t.Former
			former[c.Title] += t.Former
		}
	}

	if all == 0 {
		r.printf("没有要重新加密的内容。")
		return nil
	}
	var counts []record.AuditChange
	r.printf("要重新加密的有 %d 项：", all)
	for _, title := range slices.Compact(titles) {
		r.printf("  %s %d 项", title, former[title])
		counts = append(counts, record.AuditChange{Name: title, After: strconv.Itoa(former[title]) + " 项"})
	}

	if r.dry {
		return nil
	}
	if err := r.writeAudit(ctx, "开始重新加密", keyring.BallotSetting, counts...); err != nil {
		return err
	}

	done := 0
	for _, c := range due {
		err := r.reencryptColumn(ctx, c, func(n int) { done += n; r.printProgressThrottled("已重新加密", done, all) })
		if err != nil {
			return err
		}
	}

	if err := r.store.ScheduleWipe(ctx); err != nil {
		return err
	}
	r.printf("已重新加密 %d 项。", done)
	return r.writeAudit(ctx, "重新加密完成", keyring.BallotSetting, record.AuditChange{
		Name:  "合计",
		After: strconv.Itoa(done) + " 项",
	})
}

// reencryptColumn re-encrypts a column with the current key, and reports counts to done. It fails if 8 passes
// leave old values.
func (r *retirement) reencryptColumn(ctx context.Context, c rolls.Column, done func(int)) error {
	const passes = 8
	for pass := range passes {
		if t, err := c.Rewrite(ctx, r.store.DB(), done); err != nil || t.Former == 0 {
			return err
		}
		time.Sleep(time.Duration(pass) * 200 * time.Millisecond)
	}
	return fmt.Errorf("%s中仍有使用旧密钥加密的内容。请确认所有程序均已按「新,旧」顺序配置密钥并重启，再重新执行", c.Title)
}
