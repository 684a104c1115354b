package access_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/record"
	"gongzhi/procedure"
)

// issueToken gives the street river a system, for which wang is responsible, and returns its token.
func (o *office) issueToken() string {
	text, digest := access.NewToken()
	o.token = record.ServiceToken{Account: "hotline", Digest: digest, Issuer: "wang", Expires: o.now.Add(oneDay)}
	o.system = record.ServiceAccount{
		Code:        "hotline",
		Unit:        "river",
		Path:        o.units["river"].Path,
		Responsible: "wang",
		Scopes:      []string{record.ScopeRead},
		PerMinute:   2,
	}
	return text
}

func TestWhichTokensAreAccepted(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name   string
		change func(o *office, token *string)
		want   string
	}{
		{"a token works until its last second", func(o *office, _ *string) {
			o.token.Expires = o.now.Add(time.Second)
		}, allowed},
		{"then it has expired", func(o *office, _ *string) { o.token.Expires = o.now }, "token.expired"},
		{"a revoked token fails", func(o *office, _ *string) { o.token.Revoked = &o.now }, "token.revoked"},
		{"a disabled system's token fails", func(o *office, _ *string) {
			o.system.Disabled = true
		}, "service.disabled"},
		{"a token of another installation is unknown", func(_ *office, token *string) {
			*token, _ = access.NewToken()
		}, "token.unknown"},
		{"a token that is cut short is malformed", func(_ *office, token *string) {
			*token = (*token)[:40]
		}, "token.malformed"},
		{"a token with a typing mistake is malformed", func(_ *office, token *string) {
			*token = (*token)[:10] + "x" + (*token)[11:]
		}, "token.malformed"},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			token := o.issueToken()
			c.change(o, &token)

			_, err := o.PrincipalByToken(t.Context(), token, "")

			assert.Equal(t, c.want, codeOf(t, err))
		})
	}
}

func TestASystemOverItsLimitIsToldHowLongToWait(t *testing.T) {
	t.Parallel()
	o := newOffice()
	token := o.issueToken()
	request := func() error {
		_, err := o.PrincipalByToken(t.Context(), token, "")
		return err
	}
	require.NoError(t, request())
	require.NoError(t, request())

	assert.Equal(t, access.RateLimitError{PerMinute: 2, Seconds: 30}, request())

	o.now = o.now.Add(30 * time.Second)
	assert.NoError(t, request(), "the refused request has not used up the next one")
	assert.Error(t, request())

	o.system.PerMinute = 300
	assert.NoError(t, request(), "a new limit holds at once")
}

func TestTheUseOfATokenIsNotedOnceAMinute(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name  string
		pause time.Duration
		want  int
	}{
		{"two uses within a minute are noted once", time.Minute - time.Second, 1},
		{"a use after a minute is noted again", time.Minute, 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			token := o.issueToken()

			for range 2 {
				_, err := o.PrincipalByToken(t.Context(), token, "")
				require.NoError(t, err)
				o.now = o.now.Add(c.pause)
			}

			assert.Equal(t, c.want, o.tokenUses)
		})
	}
}

func TestWhichComplaintsASystemReads(t *testing.T) {
	t.Parallel()
	gridWorker := post("willow", procedure.GridWorker)
	for _, c := range []struct {
		name   string
		change func(*office)
		want   bool
	}{
		{"it reads those below its unit", func(*office) {}, true},
		{"it reads none without the right to read", func(o *office) { o.system.Scopes = nil }, false},
		{"it reads none about its own community", func(o *office) { o.system.Unit = "willow" }, false},
		{"it reads none that is hidden from its responsible person", func(o *office) {
			o.appoint("wang", gridWorker)
		}, false},
		{"it reads none that is hidden from whoever issued its token", func(o *office) {
			o.token.Issuer = "zhao"
			o.appoint("zhao", gridWorker)
		}, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			o := newOffice()
			token := o.issueToken()
			c.change(o)

			who, err := o.PrincipalByToken(t.Context(), token, "")

			require.NoError(t, err)
			assert.Equal(t, c.want, o.readsComplaint(who.Scope, "willow", 8))
		})
	}
}

func TestASystemDoesNotActForAnotherOfItsUnit(t *testing.T) {
	t.Parallel()
	o := newOffice()
	who, err := o.PrincipalByToken(t.Context(), o.issueToken(), "")
	require.NoError(t, err)
	actsFor := func(code string) bool {
		holder := procedure.Holder{Unit: "river", Role: procedure.Service, User: procedure.ServiceUser(code)}
		_, may := who.ActorFor(holder, "report")
		return may
	}

	assert.True(t, actsFor("hotline"))
	assert.False(t, actsFor("cameras"))
}
