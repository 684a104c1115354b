package app

import (
	"context"
	"errors"
	"io/fs"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"

	"gongzhi/app/doctor"
	"gongzhi/internal/backup"
	"gongzhi/internal/engine"
)

// identity makes the check with which a program starts: that the engine is the database's.
func (e *examination) identity(ctx context.Context, c client.Client) doctor.Finding {
	s, err := e.store()
	if err != nil {
		return doctor.Say(doctor.Skipped, "先要打得开数据库")
	}
	data, _, err := converters(e.Config.PayloadKey)
	if err != nil {
		return doctor.Say(doctor.Skipped, "先要有正确的 GONGZHI_PAYLOAD_KEY")
	}
	switch _, err := checkEngine(ctx, e.Config, s, engine.NewInspector(c, e.Config.TemporalNamespace).Decoding(data)); {
	case errors.Is(err, ErrWrongEngine):
		return doctor.Say(doctor.Failed, "%v", err)
	case errors.As(err, new(*serviceerror.NamespaceNotFound)), noNamespace(err):
		return doctor.Say(doctor.Skipped, "先要有命名空间")
	case err != nil:
		return e.engineRefusal(err)
	}
	return doctor.Say(doctor.OK, "流程引擎和数据库相配。各办件的进度没有核对，那要用 recover --dry-run")
}

// storedIdentity is that check for a single machine that is not running.
func (e *examination) storedIdentity(ctx context.Context) doctor.Finding {
	s, err := e.store()
	if err != nil {
		return doctor.Say(doctor.Skipped, "先要打得开数据库")
	}
	kept, bound, err := s.Setting(ctx, engineSetting)
	open, err2 := s.CountOpen(ctx)
	recovering, _, err3 := s.Setting(ctx, recoveringSetting)
	if err := errors.Join(err, err2, err3); err != nil {
		return doctor.Explain(err, "--data")
	}
	switch id, err := e.StoredEngine(ctx); {
	case errors.Is(err, fs.ErrNotExist) && !bound && open == 0:
		return doctor.Say(doctor.OK, "还没有 temporal.db，第一次启动时建立")
	case errors.Is(err, fs.ErrNotExist):
		return doctor.Say(doctor.Failed, "找不到 temporal.db。%v", wrongEngine(e.Config, empty, open))
	case backup.IsDamage(err):
		return doctor.Say(doctor.Skipped, "先要有完好的 temporal.db")
	case err != nil:
		f := doctor.Explain(err, "数据目录里的 temporal.db")
		f.Text = "temporal.db：" + f.Text
		return f
	case id != kept && id == recovering:
		return doctor.Say(doctor.Failed, "%v", wrongEngine(e.Config, halfRecovered, open))
	case !bound:
		return doctor.Say(doctor.Skipped, "数据库还没有登记它的流程引擎，启动时核对")
	case id != kept:
		return doctor.Finding{Level: doctor.Failed, Text: "temporal.db 不是这个数据库用的那一个（" + ErrWrongEngine.Error() + "）",
			Advice: "找回原来的文件；确实丢了的，把这一个移走，再看 gongzhi recover --dry-run"}
	}
	return doctor.Say(doctor.OK, "temporal.db 是这个数据库用的那一个。各办件的进度没有核对，那要用 recover --dry-run")
}
