package rest

import (
	"cmp"
	"context"
	"database/sql/driver"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"strconv"
	"strings"

	"gongzhi/internal/cases/damage"
	"gongzhi/internal/platform/dberror"
	"gongzhi/internal/procedure"
	"gongzhi/internal/slicex"
	"gongzhi/internal/telemetry"
)

// ProblemType is the media type of a problem.
const ProblemType = "application/problem+json"

// Problem is the body of every error response (RFC 9457). It has a stable code and a Chinese sentence that says what
// happened, what was saved and what to do.
type Problem struct {
	Type      string         `json:"type" doc:"the URI of the problem: urn:gongzhi: followed by code"`
	Title     string         `json:"title" doc:"a short Chinese name for the HTTP status"`
	Status    int            `json:"status" doc:"the HTTP status of the response"`
	Code      string         `json:"code" doc:"the stable code of the error, on which clients can rely"`
	Detail    string         `json:"detail" doc:"the Chinese explanation of what happened, what was saved and what to do"`
	Errors    []ProblemError `json:"errors,omitempty" doc:"the invalid fields of the input, if any"`
	Kept      string         `json:"kept,omitempty" doc:"the part of the input that was kept, such as a draft"`
	Reference string         `json:"reference,omitempty" doc:"the number under which a fault is found in the log"`

	retryAfter string
	challenge  string
}

// ProblemError describes one invalid field. Path is its path in the input, such as form.start.
type ProblemError struct {
	Path    string `json:"path" doc:"the path of the field in the input, such as form.start"`
	Code    string `json:"code" doc:"the stable code of what is wrong with the field"`
	Message string `json:"message" doc:"the Chinese explanation to show beside the field"`
}

func (p *Problem) Error() string { return p.Code + ": " + p.Detail }

// GetStatus returns the HTTP status.
func (p *Problem) GetStatus() int { return p.Status }

// ContentType returns ProblemType. It implements huma.ContentTypeFilter.
func (p *Problem) ContentType(string) string { return ProblemType }

// GetHeaders returns the response headers of the problem.
func (p *Problem) GetHeaders() http.Header {
	h := http.Header{}
	if p.retryAfter != "" {
		h.Set("Retry-After", p.retryAfter)
	}
	if p.challenge != "" {
		h.Set("WWW-Authenticate", p.challenge)
	}
	return h
}

// Challenging sets the WWW-Authenticate header.
func (p *Problem) Challenging(challenge string) *Problem {
	p.challenge = challenge
	return p
}

// RetryIn sets the Retry-After header, in seconds.
func (p *Problem) RetryIn(seconds int) *Problem {
	p.retryAfter = strconv.Itoa(seconds)
	return p
}

// NewProblem returns a problem with the standard title of its status.
func NewProblem(status int, code, detail string) *Problem {
	return &Problem{Type: "urn:gongzhi:" + code, Title: titles[status], Status: status, Code: code, Detail: detail}
}

// titles are the short names of the statuses.
var titles = map[int]string{
	http.StatusBadRequest:            "请求格式有误",
	http.StatusUnauthorized:          "未登录",
	http.StatusForbidden:             "无权操作",
	http.StatusNotFound:              "未找到",
	http.StatusMethodNotAllowed:      "不支持的操作",
	http.StatusConflict:              "状态冲突",
	http.StatusRequestTimeout:        "请求超时",
	http.StatusRequestEntityTooLarge: "内容过大",
	http.StatusUnsupportedMediaType:  "不支持的格式",
	http.StatusUnprocessableEntity:   "填写有误",
	http.StatusTooManyRequests:       "操作过于频繁",
	http.StatusInternalServerError:   "系统故障",
	http.StatusServiceUnavailable:    "服务暂不可用",
}

// statuses maps each kind of refusal to its HTTP status.
var statuses = map[procedure.Refusal]int{
	procedure.Invalid: http.StatusUnprocessableEntity, procedure.Conflict: http.StatusConflict,
	procedure.Forbidden: http.StatusForbidden, procedure.NotFound: http.StatusNotFound,
	procedure.Unauthenticated: http.StatusUnauthorized,
}

// Explain converts any error to the problem that the caller may see. An internal error is logged under a reference
// number and its cause is hidden.
func Explain(ctx context.Context, log *slog.Logger, err error) *Problem {
	if p, ok := errors.AsType[*Problem](err); ok {
		return p
	}

	refusal := procedure.AsError(err)
	damage.Note(ctx, err)
	damaged, isDamage := errors.AsType[*damage.Error](err)
	// On 404 a client files the case that it asked for again, which is right if that case's filing is lost.
	isLost := isDamage && procedure.IsNotFound(err) && damaged.Case == telemetry.ObservationOf(ctx).Case
	switch {
	case isDamage && !isLost:
		log.WarnContext(ctx, "a case cannot be read", "error", err)
		return NewProblem(http.StatusInternalServerError, "case.unreadable",
			"办件的"+damage.Title+"，本次操作未完成。请联系运行监控人员。")
	case refusal != nil:
		status, known := statuses[refusal.Kind]
		if !known {
			return Fault(ctx, log, err)
		}
		p := NewProblem(status, refusal.Code, procedure.FullStop(refusal.Message))
		p.Kept = refusal.Kept
		p.Errors = slicex.Map(refusal.Fields, func(f procedure.FieldError) ProblemError { return ProblemError(f) })
		return p
	case errors.As(err, new(FileStoreError)) && !dberror.IsDiskFull(err):
		log.ErrorContext(ctx, "the file store fails", "error", err)
		return NewProblem(http.StatusServiceUnavailable, "files.unavailable",
			"附件存储暂不可用，本次操作未确认完成。请通知运维人员，恢复后以相同内容重试，不会重复办理。")
	case errors.Is(err, context.DeadlineExceeded):
		return NewProblem(http.StatusServiceUnavailable, "server.timeout",
			"系统繁忙，未能及时完成。请稍后以相同内容重试，不会重复办理。")
	case dberror.IsDiskFull(err):
		log.ErrorContext(ctx, "the disk is full", "error", err)
		return NewProblem(http.StatusServiceUnavailable, "server.disk_full",
			"服务器的磁盘已满，本次操作未确认完成。请通知运维人员，恢复后以相同内容重试，不会重复办理。")
	case dberror.IsUnwritable(err):
		log.ErrorContext(ctx, "the database cannot be written", "error", err)
		return NewProblem(http.StatusServiceUnavailable, "server.read_only",
			"数据库暂时无法写入，本次操作未确认完成。请通知运维人员，恢复后以相同内容重试，不会重复办理。")
	case isDatabaseUnreachable(err):
		log.WarnContext(ctx, "the database is not there", "error", err)
		return NewProblem(http.StatusServiceUnavailable, "server.unavailable",
			"数据库暂时无法连接，本次操作未确认完成。请稍后以相同内容重试，不会重复办理。")
	}

	return Fault(ctx, log, err)
}

// isDatabaseUnreachable reports whether an error is a transient failure to reach the database, such as
// during a restart.
func isDatabaseUnreachable(err error) bool {
	var said interface{ SQLState() string }
	if errors.As(err, &said) { // PostgreSQL: the operator has ended it (57P), the connection is no more (08)
		return strings.HasPrefix(said.SQLState(), "57P") || strings.HasPrefix(said.SQLState(), "08")
	}
	return errors.As(err, new(*net.OpError)) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, driver.ErrBadConn)
}

// Fault logs an internal error and returns a 500 problem that reveals only the reference number.
func Fault(ctx context.Context, log *slog.Logger, err error) *Problem {
	reference := cmp.Or(telemetry.ObservationOf(ctx).Reference, telemetry.NewReference())
	level := slog.LevelError
	if errors.Is(err, context.Canceled) {
		level = slog.LevelInfo // the caller went away
	}
	log.Log(ctx, level, "request failed", "reference", reference, "error", err)
	p := NewProblem(http.StatusInternalServerError, "server.fault",
		"系统出现故障，本次操作未确认完成。请稍后重试；若仍不成功，请将编号 "+reference+" 告知运维人员。")
	p.Reference = reference
	return p
}

// Write sends the problem from a handler that does not go through huma.
func (p *Problem) Write(w http.ResponseWriter) {
	maps.Copy(w.Header(), p.GetHeaders())
	w.Header().Set("Content-Type", ProblemType)
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p) // the caller may have gone away
}
