package access_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"gongzhi/internal/access"
	"gongzhi/internal/procedure"
	"gongzhi/internal/record"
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
	for _, test := range []struct {
		name   string
		change func(o *office, token *string)
		want   string
	}{
		{
			name: "a token works until its last second",
			change: func(o *office, _ *string) {
				o.token.Expires = o.now.Add(time.Second)
			},
			want: allowed,
		},
		{
			name:   "then it has expired",
			change: func(o *office, _ *string) { o.token.Expires = o.now },
			want:   "token.expired",
		},
		{
			name:   "a revoked token fails",
			change: func(o *office, _ *string) { o.token.Revoked = &o.now },
			want:   "token.revoked",
		},
		{
			name: "a disabled system's token fails",
			change: func(o *office, _ *string) {
				o.system.Disabled = true
			},
			want: "service.disabled",
		},
		{
			name: "a token of another installation is unknown",
			change: func(_ *office, token *string) {
				*token, _ = access.NewToken()
			},
			want: "token.unknown",
		},
		{
			name: "a token that is cut short is malformed",
			change: func(_ *office, token *string) {
				*token = (*token)[:40]
			},
			want: "token.malformed",
		},
		{
			name: "a token with a typing mistake is malformed",
			change: func(_ *office, token *string) {
				*token = (*token)[:10] + "x" + (*token)[11:]
			},
			want: "token.malformed",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			o := newOffice()
			token := o.issueToken()
			test.change(o, &token)

			_, err := o.PrincipalByToken(t.Context(), token, "")

			assert.Equal(t, test.want, codeOf(t, err))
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
		{name: "it reads those below its unit", change: func(*office) {}, want: true},
		{
			name:   "it reads none without the right to read",
			change: func(o *office) { o.system.Scopes = nil },
			want:   false,
		},
		{
			name:   "it reads none about its own community",
			change: func(o *office) { o.system.Unit = "willow" },
			want:   false,
		},
		{
			name: "it reads none that is hidden from its responsible person",
			change: func(o *office) {
				o.appoint("wang", gridWorker)
			},
			want: false,
		},
		{
			name: "it reads none that is hidden from whoever issued its token",
			change: func(o *office) {
				o.token.Issuer = "zhao"
				o.appoint("zhao", gridWorker)
			},
			want: false,
		},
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
