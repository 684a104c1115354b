package main

import (
	"bytes"
	"context"
	crand "crypto/rand"
	"errors"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"

	"gongzhi/internal/admissions/admission"
	"gongzhi/internal/apiclient"
	"gongzhi/internal/sampleform"
)

const (
	maxAboveRest = 150_000_000 // bytes
	archiveFiles = 12          // files of 20 MiB each
)

// files measures the peak memory of gongzhi up while it makes a large archive and takes large pictures.
func files(ctx context.Context, bench *bench) (err error) {
	binary, err := bench.program(ctx, "gongzhi")
	if err != nil {
		return err
	}

	dir, err := bench.folder("files")
	if err != nil {
		return err
	}
	p, _, err := startProgram(ctx, binary, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, p.stop()) }()

	clerk, err := signIn(ctx, p.base, "tjj.sun")
	if err != nil {
		return err
	}
	size := 20 << 20
	if bench.quick {
		size = 20 << 10
	}

	number, err := clerk.fileWithAttachments(ctx, size)
	if err != nil {
		return err
	}
	zip := filepath.Join(dir, "archive.zip")

	report := func(client int, picture []byte) func() error {
		return func() error {
			_, err := phone(p.base, client).report(ctx, client, picture, picture, picture)
			return err
		}
	}

	var rows [][]string
	for _, work := range []struct {
		name string
		do   func() error
	}{
		{
			fmt.Sprintf("export an archive of %d MiB", archiveFiles*size>>20),
			func() error { return clerk.download(ctx, "/cases/"+number+"/archive.zip", zip) },
		},
		{"three JPEG pictures of 16 million pixels", report(0, largeJPEG())},
		{"three PNG pictures of 16 million pixels, 16 bits a channel", report(1, largePNG())},
	} {
		rest, err := p.rested(ctx, bench.rest/2)
		if err == nil {
			err = errors.Join(p.resetPeak(), work.do())
		}
		after, readErr := p.memory()
		if err := errors.Join(err, readErr); err != nil {
			return fmt.Errorf("%s: %w", work.name, err)
		}
		rows = append(rows, peakRow(work.name, rest.rss<<20, after.peak<<20))
	}

	if out, err := exec.CommandContext(ctx, binary, "verify", "archive", zip).CombinedOutput(); err != nil {
		return fmt.Errorf("verify the archive: %w\n%s", err, out)
	}
	return bench.table("work|at rest MB|peak MB|above rest MB|target", rows)
}

func peakRow(name string, rest, peak int) []string {
	return []string{
		name,
		strconv.Itoa(rest / 1e6),
		strconv.Itoa(peak / 1e6),
		strconv.Itoa((peak - rest) / 1e6),
		fmt.Sprintf("≤ %d: %s", maxAboveRest/int(1e6), verdict(peak-rest <= maxAboveRest)),
	}
}

// fileWithAttachments files an application with PDF files that do not compress.
func (u *user) fileWithAttachments(ctx context.Context, size int) (string, error) {
	var ids []string
	for range archiveFiles {
		content := make([]byte, size)
		_, _ = crand.Read(content) // never fails
		copy(content, "%PDF-1.7\n")
		id, err := u.Attach(ctx, "材料.pdf", content)
		if err != nil {
			return "", err
		}
		ids = append(ids, id)
	}
	return u.File(ctx, admission.Kind, sampleform.Admission(), ids...)
}

// download posts an empty object, and saves the response.
func (u *user) download(ctx context.Context, path, name string) error {
	resp, err := u.Stream(ctx, apiclient.Request{
		Method: http.MethodPost,
		Path:   path,
		Body:   struct{}{},
		Key:    apiclient.NoKey,
	})
	if err != nil {
		return err
	}
	defer resp.Body.Close()

	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", path, resp.Status)
	}
	file, err := os.Create(name)
	if err != nil {
		return err
	}

	_, err = io.Copy(file, resp.Body)
	return errors.Join(err, file.Close())
}

var largest = image.Rect(0, 0, 4096, 4096)

func largeJPEG() []byte {
	picture := image.NewYCbCr(largest, image.YCbCrSubsampleRatio420)
	for i := range picture.Y {
		picture.Y[i] = uint8(i % 4096 * (i / 4096) / 256)
	}
	var file bytes.Buffer
	_ = jpeg.Encode(&file, picture, nil) // memory takes it
	return file.Bytes()
}

func largePNG() []byte {
	var file bytes.Buffer
	_ = (&png.Encoder{CompressionLevel: png.BestSpeed}).Encode(&file, image.NewNRGBA64(largest))
	return file.Bytes()
}
