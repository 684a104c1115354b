package servertest

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/apiclient"
	"gongzhi/internal/record"
	"gongzhi/procedure"
	"gongzhi/procedure/consent"
	"gongzhi/procedure/consent/polling"
	"gongzhi/rules"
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

// PollNumber is the case number of the sample vote.
const PollNumber = "XW-BJ-2026-001"

// noFilings is the reader of an intake that finds no case, and so no earlier vote on the same scheme.
type noFilings struct{ polling.Reads }

// Filed finds nothing.
func (noFilings) Filed(context.Context, string) (*procedure.Filed, error) { return nil, nil }

// NewVote returns a World whose case is a vote that has just been filed, in place of the sample case.
func NewVote(t *testing.T, change ...func(*Config)) *World {
	t.Helper()
	public := func(c *Config) { c.PublicURL = "https://vote.example" }
	w, c := configure(t, append([]func(*Config){WithProcedure(consent.Procedure(), consent.Intake(noFilings{})), public}, change...))
	w.Now = time.Now() // the database tells by its own clock when a ballot came, so only case time is Monday
	w.Clock = procedure.Clock{Since: w.Now, At: Monday, Speed: 1}
	w.open(&town, c)
	require.Equal(t, PollNumber, w.FileCase(Case{Filing: voteFiling(t), Prefix: "BJ", Title: "听雨花园外墙改造"}))
	w.Uploads("p1", "image/jpeg", "director")
	w.Uploads("t1", "text/plain", "director")
	return w
}

func voteFiling(t *testing.T) procedure.Filing {
	t.Helper()
	by := Actor("director")
	form := consent.Form{LegalKind: consent.Owners278, Estate: "听雨花园", Title: "外墙改造", Question: "是否同意？", Rule: "cc278.special",
		Counting: rules.ByOwner, Silent: rules.SilentAbsent, Proposer: consent.ByResidents, Effect: "预算 60 万元，从维修资金列支。"}
	facts, err := form.Facts(by, 0)
	require.NoError(t, err)
	facts.Host = "槐荫社区居民委员会"
	raw, err := json.Marshal(facts)
	require.NoError(t, err)
	pack, err := rules.Load(consent.PackID)
	require.NoError(t, err)
	return procedure.Filing{Kind: consent.Kind, Version: 1, District: "XW", Initiator: by, Pack: consent.PackID, Clock: procedure.RealClock(),
		Figures: pack.Values(), Facts: raw}
}

// Uploads adds an attachment uploaded by a user.
func (w *World) Uploads(id, kind, by string) {
	w.T.Helper()
	w.Uploaded(record.Attachment{ID: id, Name: "票.jpg", Type: kind, Size: 6, SHA256: "sha", By: by, At: Monday})
	w.Blobs["sha"] = []byte("内容")
}

// Later advances the case time of a World from NewVote, also for the database. Sessions do not age.
func (w *World) Later(d time.Duration) {
	defer w.Lock()()
	w.Clock.At = w.Clock.At.Add(d)
}

// Awaits opens a task of a stage of the vote for the director, and returns its id.
func (w *World) Awaits(stage procedure.Stage) string {
	w.T.Helper()
	director := procedure.Holder{Unit: "0101", UnitName: "槐荫社区", Role: procedure.CommunityDirector, RoleName: procedure.CommunityDirector.Title()}
	return w.OpenTask(PollNumber, procedure.Opened{
		Stage: stage.Name, Title: stage.Title, Does: stage.Does, Round: 1, Options: stage.Options, Holder: director,
	})
}
