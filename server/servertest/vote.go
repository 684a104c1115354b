package servertest

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
)

// RollFile is a roll of two owners.
const RollFile = "编号,楼栋,用途,建筑面积（平方米）,面积来源,业主姓名,证件号码\n" +
	"1-1-101,1,住宅,80.00,登记簿,示例-业主甲,990101********0015\n1-1-102,1,住宅,80.00,登记簿,示例-业主乙,990101********0028\n"

// Certificate is the result of an official platform.
const Certificate = `{"platform":"市业主电子投票平台","document":"示 1 号","file":"p1",` +
	`"totals":{"counting":"owner","all":{"heads":12,"area":96000},"yes":{"heads":9,"area":72000},"no":{"heads":0,"area":0},"abstain":{"heads":0,"area":0},"signed":{"heads":0,"area":0}}}`

// FileForm returns a multipart form with one file, in the field "file", and further fields.
func FileForm(name string, content []byte, fields map[string]string) apiclient.Content {
	return apiclient.Multipart(fields, apiclient.File{Field: "file", Name: name, Content: content})
}

// Roll uploads a roll file with form fields.
func (c *Client) Roll(path, name string, content []byte, fields map[string]string) *httptest.ResponseRecorder {
	return c.Do(http.MethodPost, path, FileForm(name, content, fields))
}

// PollNumber is the case number of the sample vote, which package votetest files.
const PollNumber = "XW-BJ-2026-001"

// NewLive returns a World without a case. Its engine time is the present, and its case time is Monday.
func NewLive(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	w, c := configure(t, change)
	w.Now = time.Now() // the database tells by its own clock when a ballot came, so only case time is Monday
	w.Clock = procedure.Clock{Since: w.Now, At: Monday, Speed: 1}
	w.open(&town, c)
	return w
}

// Uploads adds an attachment uploaded by a user.
func (w *World) Uploads(id, kind, by string) {
	w.T.Helper()
	w.Uploaded(record.Attachment{ID: id, Name: "票.jpg", Type: kind, Size: 6, SHA256: "sha", By: by, At: Monday})
	w.Blobs["sha"] = []byte("内容")
}

// Later advances the case time of a World from NewLive, also for the database. Sessions do not age.
func (w *World) Later(d time.Duration) {
	defer w.Lock()()
	w.Clock.At = w.Clock.At.Add(d)
}

// Awaits opens a task of a stage of the vote for the director, and returns its id.
func (w *World) Awaits(stage procedure.Stage) string {
	w.T.Helper()
	director := procedure.Holder{
		Unit:     "0101",
		UnitName: "槐荫社区",
		Role:     procedure.CommunityDirector,
		RoleName: procedure.CommunityDirector.Title(),
	}
	return w.OpenTask(PollNumber, procedure.Opened{
		Stage:   stage.Name,
		Title:   stage.Title,
		Does:    stage.Does,
		Round:   1,
		Options: stage.Options,
		Holder:  director,
	})
}
