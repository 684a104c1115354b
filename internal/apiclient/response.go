package apiclient

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
)

// Response is a complete response.
type Response struct {
	Status int
	Header http.Header
	Body   []byte
}

// Problem is the body of a refusal (RFC 9457).
type Problem struct {
	Type, Title  string
	Status       int
	Code, Detail string
	Errors       []FieldError
}

// FieldError describes one invalid field of a refused request.
type FieldError struct {
	Path, Code, Message string
}

// Error implements error.
func (p *Problem) Error() string { return fmt.Sprintf("%d %s：%s", p.Status, p.Code, p.Detail) }

// HasCode reports whether the problem, or the error of one of its fields, has the given code.
func (p Problem) HasCode(code string) bool {
	return p.Code == code || slices.ContainsFunc(p.Errors, func(e FieldError) bool { return e.Code == code })
}

// IsRefusal reports whether err is a *Problem with the given code, on itself or on one of its fields.
func IsRefusal(err error, code string) bool {
	p, ok := errors.AsType[*Problem](err)
	return ok && p.HasCode(code)
}

// Refusal decodes the body as a Problem. It returns the zero Problem if the status is below 400 or the
// body is not JSON.
func (r Response) Refusal() Problem {
	var p Problem
	if r.Status < http.StatusBadRequest || json.Unmarshal(r.Body, &p) != nil {
		return Problem{}
	}
	return p
}

// Err returns a *Problem for a status of 400 or above. If the body is not a problem, its text is the detail.
func (r Response) Err() error {
	if r.Status < http.StatusBadRequest {
		return nil
	}
	p := r.Refusal()
	p.Status = r.Status
	p.Detail = cmp.Or(p.Detail, strings.TrimSpace(string(r.Body)))
	return &p
}

// Decode returns the error of Err, or else decodes the JSON body. It does nothing if into is nil or the body is empty.
func (r Response) Decode(into any) error {
	if err := r.Err(); err != nil {
		return err
	}
	if into == nil || len(r.Body) == 0 {
		return nil
	}
	return json.Unmarshal(r.Body, into)
}
