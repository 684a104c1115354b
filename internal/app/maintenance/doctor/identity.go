package doctor

import (
	"context"
	"errors"
	"io/fs"

	"go.temporal.io/api/serviceerror"
	"go.temporal.io/sdk/client"

	"gongzhi/internal/app/installation/backupfile"
	"gongzhi/internal/app/installation/binding"
	"gongzhi/internal/app/installation/codec"
	"gongzhi/internal/app/installation/keyring"
	"gongzhi/internal/engine"
)

// checkEngineIdentity checks that the running engine is the one to which the database is bound, as a program
// does at its start.
func (e *examination) checkEngineIdentity(ctx context.Context, c client.Client) Finding {
	s, err := e.store()
	if err != nil {
		return Findingf(Skipped, "先要打得开数据库")
	}

	secrets, err := keyring.ReadSecrets(ctx, e.Config.Keys(), s)
	if err != nil {
		return Findingf(Skipped, "先要有正确的表决密钥")
	}
	data, _, err := codec.Converters(secrets.PayloadKeys(e.Config.PayloadKey))
	if err != nil {
		return Findingf(Skipped, "先要有正确的 GONGZHI_PAYLOAD_KEY")
	}

	switch _, err := binding.Check(
		ctx, e.Config, s, engine.NewInspector(c, e.Config.TemporalNamespace).WithConverter(data),
	); {
	case errors.Is(err, binding.ErrWrongEngine):
		return Findingf(Failed, "%v", err)
	case errors.As(err, new(*serviceerror.NamespaceNotFound)), isNamespaceMissing(err):
		return Findingf(Skipped, "先要有命名空间")
	case err != nil:
		return e.explainEngineError(err)
	}

	return Findingf(OK, "流程引擎和数据库相配。各办件的进度没有核对，那要用 recover --dry-run")
}

// checkStoredEngineIdentity checks that the engine's file belongs to the database, on a single machine
// that is not running.
func (e *examination) checkStoredEngineIdentity(ctx context.Context) Finding {
	s, err := e.store()
	if err != nil {
		return Findingf(Skipped, "先要打得开数据库")
	}

	kept, bound, err := s.Setting(ctx, binding.EngineSetting)
	open, err2 := s.CountOpen(ctx)
	recovering, _, err3 := s.Setting(ctx, binding.RecoveringSetting)
	if err := errors.Join(err, err2, err3); err != nil {
		return Explain(err, "--data")
	}

	switch id, err := e.StoredEngine(ctx); {
	case errors.Is(err, fs.ErrNotExist) && !bound && open == 0:
		return Findingf(OK, "还没有 temporal.db，第一次启动时建立")
	case errors.Is(err, fs.ErrNotExist):
		return Findingf(Failed, "找不到 temporal.db。%v", binding.Refusal(e.Config, binding.Empty, open))
	case backupfile.IsDamage(err):
		return Findingf(Skipped, "先要有完好的 temporal.db")
	case err != nil:
		f := Explain(err, "数据目录里的 temporal.db")
		f.Text = "temporal.db：" + f.Text
		return f
	case id != kept && id == recovering:
		return Findingf(Failed, "%v", binding.Refusal(e.Config, binding.HalfRecovered, open))
	case !bound:
		return Findingf(Skipped, "数据库还没有登记它的流程引擎，启动时核对")
	case id != kept:
		return Finding{
			Level:  Failed,
			Text:   "temporal.db 不是这个数据库用的那一个（" + binding.ErrWrongEngine.Error() + "）",
			Advice: "找回原来的文件；确实丢了的，把这一个移走，再看 gongzhi recover --dry-run",
		}
	}

	return Findingf(OK, "temporal.db 是这个数据库用的那一个。各办件的进度没有核对，那要用 recover --dry-run")
}
