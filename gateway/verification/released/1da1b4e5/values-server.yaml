# The one value that this release added. The files of e52a50a0 change all the others.
mode: server
