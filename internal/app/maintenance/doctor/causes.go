package doctor

import (
	"errors"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"gongzhi/internal/platform/netfault"
	"gongzhi/internal/procedure"
)

// Explain turns an error into a failed Finding, by the error's type. settings names the settings that the
// operator should check.
func Explain(err error, settings string) Finding {
	if said, ok := errors.AsType[*procedure.Error](err); ok {
		return Finding{Level: Failed, Text: said.Message + "（" + said.Code + "）", Advice: settings}
	}
	text, advice := "不能使用", ""
	for _, of := range []func(error) (string, string){
		explainPostgresError, explainSQLiteError, explainObjectStoreError, explainNetworkError, explainFileError,
	} {
		if t, a := of(err); t != "" {
			text, advice = t, "："+a
			break
		}
	}
	return Finding{Level: Failed, Text: text, Advice: settings + advice, Err: err}
}

func explainNetworkError(err error) (text, advice string) {
	cause := netfault.Of(err)
	return string(cause), cause.Advice()
}

func explainPostgresError(err error) (text, advice string) {
	var refused interface{ SQLState() string }
	if !errors.As(err, &refused) {
		return "", ""
	}

	switch refused.SQLState() {
	case "28P01":
		return "账号或者口令不对", "地址里的账号和口令"
	case "28000":
		return "不允许这个账号从本机连接", "地址里的账号、sslmode，和对方的 pg_hba.conf"
	case "3D000":
		return "没有这个数据库", "地址里的库名"
	case "42501":
		return "这个账号没有权限", "数据库和表须属于这个账号"
	case "42P01":
		return "这个库里没有该有的表", "地址里的库名，是不是写成了别的库"
	case "53300":
		return "数据库的连接已经用完", "对方的 max_connections"
	case "57P03":
		return "数据库正在启动或者停止", "稍后再试"
	}

	return "数据库或者连接池拒绝了请求", "账号、口令、库名，和对方的日志"
}

func explainSQLiteError(err error) (text, advice string) {
	const readOnly, corrupt, cannotOpen, notDatabase = 8, 11, 14, 26
	var refused interface{ Code() int }
	if !errors.As(err, &refused) {
		return "", ""
	}
	switch refused.Code() & 0xff {
	case corrupt, notDatabase:
		return "数据库文件已经损坏", "从备份恢复"
	case readOnly, cannotOpen:
		return "数据库文件打不开或者不能写", "是否用运行程序的账号执行，文件是否属于它"
	}
	return "", ""
}

const awsKeys = "AWS_ACCESS_KEY_ID、AWS_SECRET_ACCESS_KEY"

func explainObjectStoreError(err error) (text, advice string) {
	var op interface {
		Service() string
		Unwrap() error
	}

	for e := err; errors.As(e, &op); e = op.Unwrap() {
		if op.Service() == "ec2imds" { // the last place where the SDK looks for credentials
			return "没有对象存储的凭据", awsKeys
		}
	}

	var refused interface{ ErrorCode() string }
	var answer interface{ HTTPStatusCode() int }
	code, status := "", 0
	if errors.As(err, &refused) {
		code = refused.ErrorCode()
	}
	if errors.As(err, &answer) {
		status = answer.HTTPStatusCode()
	}

	switch {
	case code == "InvalidAccessKeyId", code == "SignatureDoesNotMatch":
		return "对象存储不认凭据", awsKeys
	case code == "RequestTimeTooSkewed":
		return "本机和对象存储的时间相差太多", "两边的时间"
	case code == "NoSuchBucket":
		return "没有这个桶", "桶名；自建的对象存储可能要加 use_path_style=true"
	case code == "AuthorizationHeaderMalformed", code == "PermanentRedirect":
		return "桶不在这个地域", "地址里的 region 和 endpoint"
	case status == http.StatusForbidden, status == http.StatusUnauthorized:
		return "对象存储拒绝访问", awsKeys + "，和它对这个桶的读、写、删除权限"
	case status >= http.StatusBadRequest:
		return "对象存储拒绝了请求", "地址里的 endpoint，和对方的日志"
	}

	return "", ""
}

func explainFileError(err error) (text, advice string) {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "不存在", "路径；网络目录是否已经挂载"
	case errors.Is(err, fs.ErrPermission):
		return "没有权限", "是否用运行程序的账号执行，目录和文件是否属于它"
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return "磁盘已满", "剩余空间"
	case errors.Is(err, syscall.EROFS):
		return "文件系统是只读的", "挂载的方式"
	case errors.Is(err, syscall.ENOTDIR):
		return "不是目录", "路径"
	case errors.Is(err, syscall.EISDIR):
		return "是目录，不是文件", "路径"
	}
	return "", ""
}

// mayWrite is W_OK of access(2).
const mayWrite = 2

// CheckWritableFolder returns an error unless files can be created in dir. It creates none, since another program may
// take whatever appears there. made says that the program would create a missing dir itself; the nearest existing
// parent is then checked instead.
func CheckWritableFolder(dir string, made bool) error {
	for {
		err := syscall.Access(strings.TrimSuffix(dir, "/")+"/.", mayWrite)
		if err == nil {
			return nil
		}
		if !made || !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir) {
			return &fs.PathError{Op: "access", Path: dir, Err: err}
		}
		dir = filepath.Dir(dir)
	}
}

// CheckWritableFile returns an error unless a file can be appended to, or created.
func CheckWritableFile(name string) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND|syscall.O_NONBLOCK, 0)
	if errors.Is(err, fs.ErrNotExist) {
		return CheckWritableFolder(filepath.Dir(name), false)
	}
	if err != nil {
		return err
	}
	return f.Close()
}
