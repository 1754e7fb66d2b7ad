# Runs as the first process of new mount, pid and host name namespaces, and becomes a container.
# Arguments: ROOT HOST_NAME [ro|rw SOURCE TARGET]... -- COMMAND...
set -eu
root=$1
hostname "$2"
shift 2
mount --bind -o ro "$root" "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
while [ "$1" != -- ]; do
  mount --bind -o "$1" "$2" "$root$3"
  shift 3
done
shift
exec chroot "$root" "$@"
