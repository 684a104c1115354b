package residents

import (
	"bytes"
	"context"
	"image"
	"image/png"
	"testing"

	"github.com/stretchr/testify/require"

	"gongzhi/internal/platform/picture"
)

func TestAnOrdinaryPictureDoesNotWaitForLargeOnes(t *testing.T) {
	t.Parallel()
	encoded := func(width, height int) picture.Picture {
		var b bytes.Buffer
		require.NoError(t, png.Encode(&b, image.NewGray(image.Rect(0, 0, width, height))))
		p, err := picture.Read(b.Bytes())
		require.NoError(t, err)
		return p
	}
	s := New(Deps{})
	s.decodingLarge <- struct{}{} // somebody's large picture is being decoded
	_, err := s.stripMetadata(t.Context(), encoded(800, 600))
	require.NoError(t, err)

	gone, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = s.stripMetadata(gone, encoded(4000, 3000))
	require.ErrorIs(t, err, context.Canceled, "a large one waits, and no longer than its request")
}
