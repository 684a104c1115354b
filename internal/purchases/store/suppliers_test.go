package store_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/procedure"
	"gongzhi/internal/purchases/bidding"
	"gongzhi/internal/record"
	"gongzhi/internal/store/storetest"
)

// refusesOnce cannot delete the first file that it is asked to.
type refusesOnce struct {
	bidding.Blobs
	hasRefused bool
}

func (r *refusesOnce) Delete(ctx context.Context, key string) error {
	if !r.hasRefused {
		r.hasRefused = true
		return errors.New("permission denied")
	}
	return r.Blobs.Delete(ctx, key)
}

// testWithdrawnOffers: of an offer that was replaced or taken back the record stays; its files are deleted when their
// time has come, and those of the offer that stands are not.
func testWithdrawnOffers(t *testing.T, b bundle) {
	ctx, blobs := t.Context(), &files{all: map[string][]byte{}}
	came := until.Add(-time.Hour)
	safe := bidding.Safe{Store: b.purchaseStore, Blobs: blobs, Key: bidding.Key{7}, Clock: at(came)}
	round := bidding.Round{Case: "XW-CG-2026-042", No: 1, Until: until}
	put := func(n int, content string) bidding.Receipt {
		o := bidding.Offer{Supplier: ASupplier(n), Price: 100, Statement: "服务"}
		f, err := safe.PutFile(ctx, round, o.Supplier.ID, "响应.txt", "text/plain", []byte(content))
		require.NoError(t, err)
		o.Files = []bidding.File{f}
		receipt, err := safe.Put(ctx, round, o)
		require.NoError(t, err)
		return receipt
	}
	first := put(0, "一")
	put(0, "二")
	dropped := put(1, "三")
	require.NoError(t, safe.Drop(ctx, round, ASupplier(1).ID))
	require.Len(t, blobs.all, 3)

	keep, err := bidding.FileRetention(procedure.Filing{})
	require.NoError(t, err)
	former, err := safe.Withdrawals(ctx, []bidding.Round{round}, ASupplier(0).ID)
	require.NoError(t, err)
	require.Len(t, former[0], 1)
	require.Equal(t, first.Fingerprint, former[0][0].Fingerprint)
	require.True(t, former[0][0].Replaced)
	require.True(t, former[0][0].FilesKeptUntil.Equal(came.Add(keep)))
	_, err = safe.Replaced(ctx, round)
	storetest.Refused(t, err, bidding.CodeSealed)

	n, err := safe.Clear(ctx)
	require.NoError(t, err)
	require.Zero(t, n, "it is too early")
	safe.Clock = at(came.Add(keep))
	safe.Blobs = &refusesOnce{Blobs: blobs}
	n, err = safe.Clear(ctx)
	require.ErrorContains(t, err, "permission denied")
	require.Equal(t, 1, n, "a file that cannot be deleted holds up no other")
	for _, want := range []int{1, 0} {
		n, err = safe.Clear(ctx)
		require.NoError(t, err)
		require.Equal(t, want, n)
	}
	require.Len(t, blobs.all, 1)
	all, err := safe.Replaced(ctx, round)
	require.NoError(t, err)
	require.Len(t, all, 2)
	// Both ended at the same moment, so they come in any order.
	require.ElementsMatch(t,
		[]string{first.Fingerprint, dropped.Fingerprint}, []string{all[0].Fingerprint, all[1].Fingerprint})
	require.Nil(t, all[0].Files)
	require.Nil(t, all[1].Files)
	offers, err := safe.Open(ctx, round)
	require.NoError(t, err)
	content, err := safe.File(ctx, round, offers[0], offers[0].Files[0])
	require.NoError(t, err)
	require.Equal(t, "二", string(content))

	late := bidding.Offer{Supplier: ASupplier(1), Price: 100, Statement: "服务"}
	f, err := safe.PutFile(ctx, round, late.Supplier.ID, "响应.txt", "text/plain", []byte("四"))
	require.NoError(t, err)
	late.Files = []bidding.File{f}
	_, err = safe.Put(ctx, round, late)
	storetest.Refused(t, err, bidding.CodeLate)
	require.Len(t, blobs.all, 1, "nothing is kept of an offer that is refused")
}

// testSupplierPassword: a code for a new password is good once, and a later one takes its place.
func testSupplierPassword(t *testing.T, bundle bundle) {
	ctx, who := storetest.Administers(t, storetest.Now), ASupplier(0)
	require.NoError(t, bundle.AddSupplier(ctx, who, "old"))
	none, err := bundle.Reset(ctx, who.ID)
	require.NoError(t, err)
	require.Empty(t, none.Code)
	for _, code := range []string{"first", "second"} {
		require.NoError(t, bundle.SaveReset(ctx, who.ID, bidding.Reset{Code: code, Until: until}))
	}
	r, err := bundle.Reset(ctx, who.ID)
	require.NoError(t, err)
	require.Equal(t, "second", r.Code)
	require.True(t, r.Until.Equal(until))
	sent := func(secret string) bidding.Recovery {
		return bidding.Recovery{ID: secret, Code: who.Code, Secret: secret, At: storetest.Now, Used: storetest.Now}
	}
	password := func() string {
		_, hash, err := bundle.Supplier(ctx, who.Code)
		require.NoError(t, err)
		return hash
	}
	storetest.Refused(t, bundle.ResetPassword(ctx, sent("first"), "new"), bidding.CodeReset)
	require.NoError(t, bundle.ResetPassword(ctx, sent("second"), "new"))
	storetest.Refused(t, bundle.ResetPassword(ctx, sent("second"), "newer"), bidding.CodeReset)
	require.Equal(t, "new", password())
	require.Empty(t, storetest.AuditLines(t, bundle.Bundle, record.AuditFilter{}), "no official took part")

	asked := bidding.Recovery{
		ID:     "r1",
		Code:   who.Code,
		Secret: "given",
		At:     storetest.Now,
		Until:  until,
		By:     procedure.Actor{User: "u1", Name: "示例-周六", Unit: "XW-01"},
	}
	require.NoError(t, bundle.RequestRecovery(ctx, asked))
	for later, want := range map[time.Duration]int{0: 2, time.Second: 0} {
		recent, err := bundle.RecoveriesSince(ctx, storetest.Now.Add(later))
		require.NoError(t, err)
		require.Len(t, recent, want)
	}
	storetest.Refused(t, bundle.ResetPassword(ctx, asked, "alone"), bidding.CodeReset)
	yes, inTime := bidding.Decision{At: storetest.Now, Confirmed: true}, until.Add(-time.Second)
	_, err = bundle.DecideRecovery(ctx, asked, yes, until, "void")
	storetest.Refused(t, err, bidding.CodeRecovery)
	confirmed, err := bundle.DecideRecovery(ctx, asked, yes, inTime, "void")
	require.NoError(t, err)
	require.Equal(t, "void", password())
	_, err = bundle.DecideRecovery(ctx, asked, yes, inTime, "void")
	storetest.Refused(t, err, bidding.CodeRecovery)
	require.NoError(t, bundle.ResetPassword(ctx, confirmed, "newest"))
	storetest.Refused(t, bundle.ResetPassword(ctx, confirmed, "again"), bidding.CodeReset)
	require.Equal(t, "newest", password())
	require.Len(t, storetest.AuditLines(t, bundle.Bundle, record.AuditFilter{}), 2)
}

// testMandate: the last mandate of a supplier counts, and of its verdicts the last.
func testMandate(t *testing.T, b bundle) {
	ctx, who := storetest.Administers(t, storetest.Now), ASupplier(0)
	require.NoError(t, b.AddSupplier(ctx, who, "hash"))
	none, err := b.Mandates(ctx, who.ID)
	require.NoError(t, err)
	m := none.Last()
	require.Equal(t, bidding.Unproven, m.Trust())

	for i, id := range []string{"m1", "m2"} {
		require.NoError(t, b.AddMandate(ctx, bidding.Mandate{
			ID:       id,
			Supplier: who.ID,
			Name:     "授权.pdf",
			SHA256:   id,
			At:       storetest.Now.Add(time.Duration(i) * time.Hour).UTC(),
		}))
	}

	_, err = b.JudgeMandate(ctx, who.ID, "m3", bidding.Verdict{Confirmed: true, By: "示例-周六", At: storetest.Now.UTC()})
	storetest.Refused(t, err, bidding.CodeMandate)
	for range 2 {
		m, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{
			Confirmed: true,
			By:        "示例-周六",
			At:        storetest.Now.UTC(),
		})
		require.NoError(t, err)
		require.Len(t, m.Verdicts, 1)
	}

	_, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{By: "示例-周六", At: storetest.Now.UTC()})
	storetest.Refused(t, err, bidding.CodeMandate)
	_, err = b.JudgeMandate(ctx, who.ID, "m2", bidding.Verdict{Why: "公章不符", By: "示例-周六", At: storetest.Now.UTC()})
	require.NoError(t, err)

	all, err := b.Suppliers(ctx)
	require.NoError(t, err)
	require.Equal(t, bidding.Distrust, all[0].Mandate.Trust())
	require.Len(t, all[0].Mandate.Verdicts, 2)
	require.Equal(t, []string{"通过授权委托书 " + who.Code, "不予通过授权委托书 " + who.Code + " 理由:→公章不符"},
		storetest.AuditLines(t, b.Bundle, record.AuditFilter{Kind: record.AuditSupplier}))
}
